package io.registrar.spring.internal.forward;

import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Admits writing requests while this instance leads, and counts them, so that a stop can wait. */
public final class WriteGate {
  private static final Logger LOG = LoggerFactory.getLogger(WriteGate.class);

  /** How long an invited request is awaited. A standby sends it at once, unless it has died. */
  private static final long ARRIVAL_NANOS = TimeUnit.SECONDS.toNanos(2);

  private static final long LOOK_MILLIS = 20;

  private final BooleanSupplier leads;
  private final Duration drain;
  private final Duration linger;
  private boolean closing;
  private int running;
  private int expected;
  private long lastInvited = System.nanoTime();

  WriteGate(BooleanSupplier leads, Duration drain, Duration linger) {
    this.leads = leads;
    this.drain = drain;
    this.linger = linger;
  }

  /**
   * Announces a request from a standby or the local filters, so that a shutdown waits for it.
   * Returns false if this instance is stopping or does not lead.
   */
  synchronized boolean invite() {
    if (closing || !leads.getAsBoolean()) {
      return false;
    }
    expected = expects() ? expected + 1 : 1;
    lastInvited = System.nanoTime();
    return true;
  }

  /** Whether a client's request is served here. If so, {@link #leave} must follow. */
  synchronized boolean enter() {
    return !closing && admit();
  }

  /** As {@link #enter}, for a request that was invited. */
  synchronized boolean enterInvited() {
    boolean awaited = expects();
    expectOneLess();
    return (awaited || !closing) && admit();
  }

  synchronized void expectOneLess() {
    expected = Math.max(0, expected - 1);
  }

  synchronized void leave() {
    running--;
  }

  private boolean admit() {
    if (!leads.getAsBoolean()) {
      return false;
    }
    running++;
    return true;
  }

  private boolean expects() {
    return expected > 0 && System.nanoTime() - lastInvited < ARRIVAL_NANOS;
  }

  private synchronized boolean closeAndIsIdle() {
    closing = true;
    return running == 0 && !expects();
  }

  /** Stops admitting requests, and waits up to the drain timeout for those in flight. */
  public void closeAndDrain() {
    long begun = System.nanoTime();
    while (!closeAndIsIdle()) {
      if (System.nanoTime() - begun > drain.toNanos() || !pause(LOOK_MILLIS)) {
        LOG.warn("handing over while writing requests still run; they may fail");
        break;
      }
    }
  }

  /** Gives the load balancer time to notice the stop. */
  public void linger() {
    pause(linger.toMillis());
  }

  /** False if interrupted. */
  private static boolean pause(long millis) {
    try {
      TimeUnit.MILLISECONDS.sleep(millis);
      return true;
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return false;
    }
  }
}
