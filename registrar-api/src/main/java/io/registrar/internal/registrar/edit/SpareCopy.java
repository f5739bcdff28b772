package io.registrar.internal.registrar.edit;

import io.registrar.record.RecordType;
import io.registrar.record.SetAside;
import io.registrar.spi.RecordKey;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * A repair may store a value that is so old that expiry will soon remove it. The repair then also
 * keeps a spare copy of that value, so that the value is not lost.
 *
 * <p>The copy has the same kind as the records that are {@linkplain SetAside set aside}, because
 * every release hides that kind wherever it hides private kinds. The copy's id has {@code ~} in
 * place of {@code #}, which tells it from a record that is set aside and waits to be taken back.
 */
public final class SpareCopy {
  /** Time for whoever made the repair to see its result, and to renew the record. */
  private static final Duration SOON = Duration.ofDays(1);

  private static final Pattern ID = Pattern.compile(".*~\\p{XDigit}+", Pattern.DOTALL);

  private SpareCopy() {}

  /** Where the copy of this value of that record is kept. */
  public static RecordKey keyOf(RecordKey key, byte[] value) {
    StringBuilder id = new StringBuilder(SetAside.keyOf(key, value).id());
    id.setCharAt(id.lastIndexOf("#"), '~');
    return new RecordKey(SetAside.KIND, id.toString());
  }

  static boolean isId(String id) {
    return ID.matcher(id).matches();
  }

  /**
   * Why a value needs a copy, in words that follow its name and may quote it; empty if it needs
   * none.
   *
   * @param now by the leader's clock, before which nothing expires
   */
  public static <V> Optional<String> needed(RecordType<V> type, V value, Instant now) {
    if (type.kind().startsWith("registrar-")) {
      // A receipt, for one, expires by a rule that its type does not carry.
      return Optional.of("is Registrar's own, and may be removed at any time");
    }
    try {
      return type.expiry()
          .flatMap(it -> it.stamp().apply(value).flatMap(at -> due(at, it.retention(), now)));
    } catch (RuntimeException | LinkageError | AssertionError e) {
      return Optional.of("has a stamp that cannot be read (" + e + "), and may expire once it can");
    }
  }

  private static Optional<String> due(Instant stamp, Duration retention, Instant now) {
    Duration age = Duration.ofSeconds(now.getEpochSecond() - stamp.getEpochSecond());
    if (retention.isZero() && !stamp.isAfter(now)) {
      return Optional.of("is a timer whose time has come, and fires at once");
    }
    if (age.compareTo(retention) > 0) {
      return Optional.of("is past its retention, and may be removed at once");
    }
    return age.plus(SOON).compareTo(retention) >= 0
        ? Optional.of((retention.isZero() ? "fires at " : "expires at ") + stamp.plus(retention))
        : Optional.empty();
  }
}
