package io.registrar.testing;

import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;

/** [For embedders] A UTC clock that moves only when advanced explicitly. Thread-safe. */
public final class SettableClock extends Clock {
  private volatile Instant now;
  private volatile Runnable dueWork = () -> {};

  /** A clock that shows this time. */
  public SettableClock(Instant begin) {
    now = begin;
  }

  /**
   * Advances the clock. If it is a {@link TestRegistrar}'s, the records that are then due have
   * expired when this returns, and their operations have run.
   */
  public void advance(Duration length) {
    synchronized (this) {
      now = now.plus(length);
    }
    dueWork.run();
  }

  void afterEachAdvance(Runnable work) {
    dueWork = work;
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
