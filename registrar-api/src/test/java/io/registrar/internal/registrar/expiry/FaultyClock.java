package io.registrar.internal.registrar.expiry;

import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.Random;

/** A wall clock of a simulation. It is right unless it is told to drift and step. */
final class FaultyClock extends Clock {
  private static final long YEAR = Duration.ofDays(365).toMillis();

  /** Around each limit that the library has. */
  private static final long[] ERRORS = {0, 0, 0, 500, 1_900, 2_500, 40_000, 59_000, 90_000, YEAR};

  private final Timeline time;
  private long error;
  private long steppedAt;
  private double drift;

  FaultyClock(Timeline time) {
    this.time = time;
  }

  /** Steps now, and then every few seconds. */
  void misbehave(Random random) {
    error = ERRORS[random.nextInt(ERRORS.length)] * (random.nextInt(3) == 0 ? 1 : -1);
    drift = random.nextInt(4) == 0 ? random.nextDouble(-0.1, 0.1) : 0;
    steppedAt = time.now();
    time.after(random.nextLong(100, 20_000), () -> misbehave(random));
  }

  void step(Duration by) {
    error += by.toMillis();
  }

  @Override
  public Instant instant() {
    return time.instant().plusMillis(error + (long) (drift * (time.now() - steppedAt)));
  }

  @Override
  public ZoneId getZone() {
    return ZoneOffset.UTC;
  }

  @Override
  public Clock withZone(ZoneId zone) {
    return this;
  }
}
