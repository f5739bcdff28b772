package io.registrar.leader.foreign;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;

/** Injects one fault, at the first call of a chosen {@link Place} after it was armed. */
final class Trap {
  /** Where a master calls code that is not the library's. */
  enum Place {
    OPERATION,
    ID_FUNCTION,
    INDEX_FUNCTION,
    ENCODE,
    DECODE,
    STAMP_FUNCTION,
    ON_EXPIRY,
    CALLBACK,
    OBSERVER_RECOVERED,
    OBSERVER_ANSWERED,
    STAND_BY,
    START_LEADING,
    STOP_LEADING,
    WATCH_LISTENER,
    OPEN,
    READ,
    ACQUIRE,
    COMMIT,
    FEED,
    CLOSE,
    CAMPAIGN,
    AWAIT_END,
    RESIGN
  }

  enum Phase {
    STANDBY,
    TAKEOVER,
    TERM,
    END_OF_TERM,
    CLOSING
  }

  enum Behaviour {
    BLOCKS,
    RETURNS_LATE,
    THROWS,
    THROWS_AN_ERROR,
    CALLS_BACK
  }

  record Case(Place place, Phase phase, Behaviour behaviour) {
    boolean blocks() {
      return behaviour == Behaviour.BLOCKS || behaviour == Behaviour.RETURNS_LATE;
    }

    /** Names the thread that it blocks, and the exception that it throws. */
    String mark() {
      return "<" + place + " " + phase + " " + behaviour + ">";
    }
  }

  final CompletableFuture<Thread> sprung = new CompletableFuture<>();
  final CompletableFuture<Boolean> released = new CompletableFuture<>();
  final Set<List<Object>> passed = ConcurrentHashMap.newKeySet();
  private final Optional<Case> set;
  private volatile Phase phase = Phase.STANDBY;
  private volatile Runnable callBack = () -> {};

  /** Without a case, it only notes which places are called in which phase. */
  Trap(Optional<Case> set) {
    this.set = set;
  }

  /**
   * A call that returns late runs without an operation limit, so it stays visible in the health.
   */
  boolean needsLimit() {
    return set.filter(it -> it.behaviour == Behaviour.RETURNS_LATE).isEmpty();
  }

  Phase phase() {
    return phase;
  }

  void enter(Phase next) {
    phase = next;
  }

  void callsBackBy(Runnable calls) {
    callBack = calls;
  }

  void at(Place place) {
    Phase now = phase;
    Thread thread = Thread.currentThread();
    if (thread.getName().startsWith(ForeignCodeTest.THREADS)) { // the test's own reads
      return;
    }
    passed.add(List.of(place, now));
    Case one = set.filter(it -> it.place == place && it.phase == now).orElse(null);
    if (one == null || !sprung.complete(thread)) {
      return;
    }
    switch (one.behaviour) {
      case BLOCKS, RETURNS_LATE -> block(one.mark());
      case THROWS -> throw new IllegalStateException(one.mark());
      case THROWS_AN_ERROR -> throw new LinkageError(one.mark());
      case CALLS_BACK -> callBack.run();
    }
  }

  /** Ignores interrupts, as a write to a full pipe does. */
  private void block(String mark) {
    Thread.currentThread().setName(Thread.currentThread().getName() + mark);
    released.join();
  }
}
