package io.registrar.internal.registrar.header;

import io.registrar.RegistryLoss;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ThreadLocalRandom;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A registry's latest takeovers, kept in its header. A storage that was rolled back and then led by
 * a master that did not notice reaches the lost version numbers again, with other commits. Its
 * takeovers still show that it has left the history that another master saw.
 *
 * @param latest the newest first; those by releases that do not record them are missing
 */
public record Takeovers(List<Takeover> latest) {
  /** Few, because every commit carries them. */
  private static final int KEPT = 4;

  private static final Pattern FORM = Pattern.compile("(\\d{1,18}):(\\d{1,18}):(\\w+)");
  private static final int MARKS = 36 * 36 * 36 * 36;

  /**
   * @param from the version that the new leader found
   * @param mark random, to tell apart two takeovers of the same state
   */
  public record Takeover(long epoch, long from, String mark) {
    /**
     * Whether this takeover has a later epoch than {@code seen} but began from an earlier version,
     * which means that commits were lost.
     */
    boolean undercuts(RegistryLoss seen) {
      return epoch > seen.epoch() && from < seen.version();
    }

    boolean competesWith(Takeover other) {
      return epoch == other.epoch && (from != other.from || !mark.equals(other.mark));
    }

    @Override
    public String toString() {
      return epoch + ":" + from + ":" + mark;
    }
  }

  /** Reads the form that {@link #toString} writes, skipping what a later release may add. */
  static Takeovers of(@Nullable String stored) {
    return new Takeovers(
        FORM.matcher(stored == null ? "" : stored)
            .results()
            .map(
                it ->
                    new Takeover(
                        Long.parseLong(it.group(1)), Long.parseLong(it.group(2)), it.group(3)))
            .toList());
  }

  Takeovers with(long epoch, long from) {
    String mark = Integer.toString(ThreadLocalRandom.current().nextInt(MARKS), 36);
    return new Takeovers(
        Stream.concat(Stream.of(new Takeover(epoch, from, mark)), latest.stream())
            .limit(KEPT)
            .toList());
  }

  /** What a witness records of them. */
  public @Nullable String newest() {
    return latest.isEmpty() ? null : latest.get(0).toString();
  }

  /**
   * A takeover that cannot be part of the history in which a master saw this position.
   *
   * @param newestThen the {@link #newest} of that time, if it is known
   */
  public Optional<Takeover> contradicting(RegistryLoss seen, @Nullable String newestThen) {
    List<Takeover> known = of(newestThen).latest;
    return latest.stream()
        .filter(one -> one.undercuts(seen) || known.stream().anyMatch(one::competesWith))
        .findFirst();
  }

  /**
   * The last version that this storage shares with the lost history. If it has reached the lost
   * version with other commits, any takeover since the lost epoch began may be the fork.
   *
   * @param version the storage's version
   */
  long lastShared(RegistryLoss lost, long version) {
    boolean overtaken = version >= lost.version();
    return latest.stream()
        .filter(one -> one.undercuts(lost) || (overtaken && one.epoch() == lost.epoch()))
        .mapToLong(Takeover::from)
        .reduce(Math.min(version, lost.version()), Math::min);
  }

  @Override
  public String toString() {
    return latest.stream().map(Takeover::toString).collect(Collectors.joining(" "));
  }
}
