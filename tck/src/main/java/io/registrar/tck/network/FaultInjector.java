package io.registrar.tck.network;

import io.registrar.tck.fault.Direction;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * Counts the exchanges of one call, and decides what becomes of the bytes of each. Background
 * traffic counts too: it moves a fault to a neighbouring exchange, and changes no verdict.
 * Thread-safe.
 */
final class FaultInjector {
  /** So many bytes in one direction count as another exchange. */
  static final int STREAM_BYTES = 64 << 10;

  /** After such a pause, more bytes from the engine are taken as sent unasked. */
  private static final long PAUSE_NANOS = 30_000_000;

  /** What to do with some bytes. */
  enum Action {
    PASS,
    INJECT,
    LOSE,
    LAND_FIRST
  }

  /** Consecutive bytes sent in one direction on a connection. */
  private record Run(Direction direction, long bytes, long at) {}

  final Fate fault;

  /** Completes when the call is paused at the injection point. */
  final CompletableFuture<Boolean> injected = new CompletableFuture<>();

  /** Lets the fault take effect. */
  final CompletableFuture<Boolean> resumed = new CompletableFuture<>();

  /** Lets the held request go. */
  final CompletableFuture<Boolean> released = new CompletableFuture<>();

  /** Completes when the engine has answered the held request, or cannot. */
  final CompletableFuture<Boolean> landed = new CompletableFuture<>();

  /** The size of the held request. */
  volatile int heldBytes;

  private final Exchange exchange;
  private final int targetRequest;
  private final Map<Object, Run> runs = new HashMap<>();
  private boolean armed;
  private int count;
  private int requests;
  private long sentBytes;
  private int injectedAt;
  private boolean secondPartInjected;
  private @Nullable Object targeted;

  FaultInjector(Exchange exchange, Fate fault) {
    this(exchange, 0, fault);
  }

  private FaultInjector(Exchange exchange, int targetRequest, Fate fault) {
    this.exchange = exchange;
    this.targetRequest = targetRequest;
    this.fault = fault;
  }

  /**
   * Aims at a whole request, counted from 1. The exchanges of a large one differ from run to run,
   * because they depend on how the network divides its bytes.
   */
  static FaultInjector atRequest(int number, Fate fault) {
    return new FaultInjector(Exchange.NONE, number, fault);
  }

  /** How often a client has begun to send. */
  synchronized int requests() {
    return requests;
  }

  synchronized void arm() {
    armed = true;
  }

  /** Stops injecting, and returns whether the fault was injected. */
  synchronized boolean disarm() {
    armed = false;
    return injectedAt > 0;
  }

  /** Counts a fault that needs no exchange as injected. */
  synchronized void injectNow() {
    injectedAt = Math.max(1, count);
    landed.complete(false);
    injected.complete(true);
  }

  /** Whether the fault has a second part, which the call has not met. */
  synchronized boolean lacksItsSecondPart() {
    return fault.hasASecondPart() && !secondPartInjected;
  }

  synchronized int count() {
    return count;
  }

  /** Whether the call has got to the exchange; without one, whether it has made any. */
  synchronized boolean isReached() {
    return count >= Math.max(1, exchange.number());
  }

  synchronized Action decide(Object connection, Direction direction, int bytes) {
    if (!armed) {
      return Action.PASS;
    }
    boolean request = direction == Direction.TO_SERVER;
    if (request && reachesTargetRequest(connection, bytes)) {
      targeted = connection;
    }
    if (begins(connection, direction, bytes)) {
      count++;
      boolean second =
          injectedAt > 0 && fault.hasASecondPart() && count == injectedAt + exchange.later();
      if (second && fault.aftermath == Fate.Aftermath.LANDS) {
        secondPartInjected = true;
        return Action.LAND_FIRST;
      } else if (second || count == exchange.number()) {
        targeted = connection;
      }
    }
    if (!connection.equals(targeted)
        || (request && (injectedAt > 0 || fault.direction != direction))) {
      return Action.PASS;
    }
    targeted = null;
    if (injectedAt > 0) {
      secondPartInjected = true;
      return Action.LOSE;
    }
    injectedAt = count;
    return Action.INJECT;
  }

  /** Counts the bytes of a request, for the two targets that have no exchange's number. */
  private boolean reachesTargetRequest(Object connection, int bytes) {
    Run run = runs.get(connection);
    boolean first = run == null || run.direction() != Direction.TO_SERVER;
    requests += first ? 1 : 0;
    sentBytes += bytes;
    return injectedAt == 0
        && (exchange.equals(Exchange.MID_REQUEST)
            ? sentBytes > STREAM_BYTES
            : first && requests == targetRequest);
  }

  private boolean begins(Object connection, Direction direction, int bytes) {
    long now = System.nanoTime();
    Run run = runs.get(connection);
    boolean turns = run == null || run.direction() != direction;
    boolean begins =
        run == null
            || (turns
                ? direction == Direction.TO_SERVER
                : run.bytes() >= STREAM_BYTES || now - run.at() > PAUSE_NANOS);
    long before = run == null || turns || begins ? 0 : run.bytes();
    runs.put(connection, new Run(direction, before + bytes, now));
    return begins;
  }
}
