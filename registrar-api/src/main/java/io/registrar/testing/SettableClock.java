package io.registrar.testing;

import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;

/** [For embedders] A UTC clock that moves only when advanced explicitly. Thread-safe. */
public final class SettableClock extends Clock {
  private volatile Instant now;

  /** A clock that shows this time. */
  public SettableClock(Instant begin) {
    now = begin;
  }

  /** Advances the clock. */
  public synchronized void advance(Duration length) {
    now = now.plus(length);
  }

  @Override
  public Instant instant() {
    return now;
  }

  @Override
  public ZoneId getZone() {
    return ZoneOffset.UTC;
  }

  @Override
  public Clock withZone(ZoneId zone) {
    return Clock.fixed(now, zone);
  }
}
