package io.registrar.tck.network;

import static io.registrar.tck.network.TrialScript.LONG_TIMEOUT;
import static io.registrar.tck.network.TrialScript.SHORT_TIMEOUT;

import io.registrar.spi.Floor;
import io.registrar.spi.Storage;
import io.registrar.tck.history.BatchKind;
import io.registrar.tck.history.Finding;
import io.registrar.tck.history.ObservedRegistry;
import io.registrar.tck.history.ObservedSession;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import org.jspecify.annotations.Nullable;

/** The sessions of a trial; the holder is the latest one of the near storage. Thread-safe. */
final class Writers {
  private final Stage stage;
  private final List<ObservedSession> sessions = new CopyOnWriteArrayList<>();
  private volatile @Nullable ObservedSession holder;
  private volatile long committed;

  Writers(Stage stage) {
    this.stage = stage;
  }

  /** The version of the holder's last acknowledged commit. */
  long committed() {
    return committed;
  }

  ObservedSession lead(Storage storage, Floor floor) {
    ObservedSession session =
        ObservedRegistry.patiently(
            "3.4",
            "an acquire",
            LONG_TIMEOUT,
            () -> stage.registry.acquire(storage, floor, LONG_TIMEOUT));
    sessions.add(session);
    return session;
  }

  ObservedSession leadNear() {
    ObservedSession session = lead(stage.near(), Floor.NONE);
    holder = session;
    return session;
  }

  void tryToLeadFar(Floor floor, Duration timeout) {
    stage.registry.acquire(stage.far(), floor, timeout).ifPresent(sessions::add);
  }

  /** One try, by a session that may have been fenced. */
  void commitAsHolder() {
    ObservedSession session = holder;
    if (session != null) {
      session.commit(BatchKind.SMALL, LONG_TIMEOUT).ifPresent(version -> committed = version);
    }
  }

  /** Commits until one is acknowledged, with a new session if need be. */
  void commitNear(BatchKind kind) {
    committed =
        ObservedRegistry.patiently(
            "7.3",
            "a commit",
            LONG_TIMEOUT.multipliedBy(2),
            () -> {
              ObservedSession session = holder;
              return (session == null || session.hasEnded() ? leadNear() : session)
                  .commit(kind, LONG_TIMEOUT);
            });
  }

  /**
   * Has every session commit and confirm once more. Ended sessions go first and are closed, so that
   * another session's commit cannot hide their effects.
   *
   * @param turn decides which of the two calls is the first to meet a fence
   */
  void tryAll(int turn) {
    List<ObservedSession> ended = sessions.stream().filter(ObservedSession::hasEnded).toList();
    long before = stage.registry.read(stage.near(), LONG_TIMEOUT).orElse(0L);
    for (ObservedSession session : ended) {
      tryOnce(session, turn);
      session.close();
    }
    long after =
        ended.isEmpty() ? before : stage.registry.read(stage.near(), LONG_TIMEOUT).orElse(before);
    if (after < before) {
      throw new Finding(
          "6.2", "closing a session took the registry from version " + before + " to " + after);
    }
    sessions.stream().filter(it -> !ended.contains(it)).forEach(it -> tryOnce(it, turn));
  }

  /** As {@link #tryAll}, and sends a far session's failed batch again, in a new one if need be. */
  void tryAllAndRetry(int turn, ObservedSession caller, BatchKind size) {
    // A large batch is retried later, or it would hide parts of its first try in the next commit.
    if (size == BatchKind.SMALL && !caller.hasEnded()) {
      caller.retryFailedBatchOf(caller, SHORT_TIMEOUT);
    }
    tryAll(turn);
    if (caller.hasAFailedBatch()) {
      Optional<ObservedSession> live =
          caller.hasEnded()
              ? stage.registry.acquire(stage.far(), Floor.NONE, SHORT_TIMEOUT)
              : Optional.of(caller);
      live.ifPresent(session -> session.retryFailedBatchOf(caller, SHORT_TIMEOUT));
    }
  }

  private static void tryOnce(ObservedSession session, int turn) {
    if (turn % 2 == 0) {
      session.confirm(SHORT_TIMEOUT);
    }
    session.commit(BatchKind.SMALL, SHORT_TIMEOUT);
    session.confirm(SHORT_TIMEOUT);
  }
}
