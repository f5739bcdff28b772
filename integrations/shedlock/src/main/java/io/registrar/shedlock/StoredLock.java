package io.registrar.shedlock;

import io.registrar.record.RecordType;
import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.HexFormat;
import java.util.List;
import java.util.Objects;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The record of a lock. It is a stored format, and so is {@link #idOf}.
 *
 * <p>While its run lasts, only a length counts, so it means the same by every wall clock. Under one
 * grant the length only shrinks: whoever has seen any version of the record knows a moment by which
 * that grant is over.
 *
 * @param grant random, and new for each grant and each extension
 * @param millisLeft for how long the lock was still to be held when this version was written
 * @param rest null until the run has ended
 * @param began set only in a {@linkplain MissedTurns mark}
 */
record StoredLock(
    String id, String grant, long millisLeft, @Nullable Rest rest, @Nullable Instant began) {
  /**
   * The run is over, and only its {@code lockAtLeastFor} holds the lock. It names its grant,
   * because 1.10.0 carries an unknown field over into the next grant.
   */
  record Rest(String grant, Instant until) {
    Rest {
      Objects.requireNonNull(grant, "a rest must have a 'grant'");
      Objects.requireNonNull(until, "a rest must have an 'until'");
    }
  }

  /** No elector needs to register it, so a lock that cannot be read keeps nobody from leading. */
  static final RecordType<StoredLock> TYPE =
      RecordType.json("registrar-lock", StoredLock.class, StoredLock::id);

  private static final String HASHED = "sha256:";

  /** At most 512 bytes of UTF-8, which is the limit of an id. */
  private static final Pattern PLAIN = Pattern.compile("[^\\p{Cc}\\p{Cs}]{1,128}");

  StoredLock {
    Objects.requireNonNull(id, "a lock must have an 'id'");
    Objects.requireNonNull(grant, "a lock must have a 'grant'");
  }

  StoredLock(String id, String grant, long millisLeft) {
    this(id, grant, millisLeft, null, null);
  }

  /** The name itself if it can be an id, so that operators find it, and otherwise its hash. */
  static String idOf(String name) {
    if (PLAIN.matcher(name).matches() && !name.startsWith(HASHED)) {
      return name;
    }
    // A charset would turn every half of a surrogate pair into the same bytes.
    ByteBuffer units = ByteBuffer.allocate(2 * name.length());
    units.asCharBuffer().put(name);
    try {
      return HASHED
          + HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256").digest(units.array()));
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException("every Java platform must have SHA-256", e);
    }
  }

  /** What is left by the clock that also tells the scheduler what is due. It never prolongs. */
  Duration leftAt(Instant now) {
    Duration stored = Duration.ofMillis(millisLeft);
    return rest != null && rest.grant.equals(grant)
        ? Collections.min(List.of(stored, Duration.between(now, rest.until)))
        : stored;
  }

  StoredLock withLeft(long millis) {
    return new StoredLock(id, grant, millis, rest, null);
  }

  StoredLock restingUntil(Instant end) {
    return new StoredLock(id, grant, millisLeft, new Rest(grant, end), null);
  }
}
