package io.registrar.internal.registrar.commit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.registrar.fixture.junit.ThisRun;
import io.registrar.internal.base.thread.Patience;
import io.registrar.internal.registrar.calls.CallSlot;
import io.registrar.internal.registrar.calls.ForeignCalls;
import io.registrar.memory.InMemoryStorage;
import io.registrar.spi.Batch;
import io.registrar.spi.ClosedException;
import io.registrar.spi.CommitUnknownException;
import io.registrar.spi.DamagedException;
import io.registrar.spi.FencedException;
import io.registrar.spi.Floor;
import io.registrar.spi.Header;
import io.registrar.spi.InUseException;
import io.registrar.spi.IncompatibleException;
import io.registrar.spi.LimitExceededException;
import io.registrar.spi.NotSupportedException;
import io.registrar.spi.RecordKey;
import io.registrar.spi.StorageException;
import io.registrar.spi.StorageSession;
import io.registrar.spi.UnavailableException;
import io.registrar.testing.ForwardingSession;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Test;

/**
 * The age of a leader's records counts from the start of the last call that has succeeded, however
 * the others end. Only the order of clock readings is asserted, so no delay can fail a test.
 */
class ProvenAgeTest {
  private static final Duration LONG = Duration.ofMinutes(10);
  private static final Batch BATCH =
      Batch.of(Header.EMPTY).delete(new RecordKey("note", "n")).build();
  private static final List<Throwable> FAILURES =
      List.of(
          new UnavailableException("cut off"),
          new FencedException("deposed"),
          new CommitUnknownException("no reply"),
          new DamagedException("damaged"),
          new IncompatibleException("newer"),
          new IncompatibleException("turned away").asTurnedAway(),
          new ClosedException("closed"),
          new InUseException("in use"),
          new NotSupportedException("not supported"),
          new LimitExceededException("keys", 1, 2, null),
          new IllegalStateException("a bug"),
          new LinkageError("a missing class"));

  enum Call {
    CONFIRMATION,
    COMMIT,
    BACKGROUND_COMMIT
  }

  private record Step(Call call, Optional<Throwable> failure) {}

  /** Two readings of {@link System#nanoTime}, between which something has happened. */
  private record Between(long earliest, long latest) {}

  private WatchedSession watched;
  private Step step;
  private long reachedStorage;
  private Between whileStalled;

  @Test
  void theFailuresAreAllThatAStorageHas() {
    assertThat(FAILURES.stream().<Class<?>>map(Throwable::getClass))
        .contains(StorageException.class.getPermittedSubclasses());
  }

  @Test
  void onlyTheStartOfASuccessfulCallRenewsTheAge() throws Exception {
    ForeignCalls calls = new ForeignCalls();
    try (InMemoryStorage storage = new InMemoryStorage();
        CallSlot writer = calls.awaitedSlot()) {
      StorageSession session = scripted(storage.acquire("m", Floor.NONE, LONG));
      long opening = System.nanoTime();
      try (var opened = new WatchedSession(session, LONG, new Patience(), calls, writer)) {
        watched = opened;
        Between proven = new Between(opening, System.nanoTime());
        for (Step next : steps(new Random(ThisRun.seed(1)))) {
          proven = take(next, proven);
        }
      }
    }
  }

  /** Each call with each failure, and as many successes, in any order. */
  private static List<Step> steps(Random random) {
    List<Step> steps = new ArrayList<>();
    for (Call call : Call.values()) {
      for (Throwable failure : FAILURES) {
        steps.add(new Step(call, Optional.of(failure)));
        steps.add(new Step(call, Optional.empty()));
      }
    }
    Collections.shuffle(steps, random);
    return steps;
  }

  /** Returns when the lead was last proven. */
  private Between take(Step next, Between before) {
    step = next;
    letTimePass();
    long asked = System.nanoTime();
    Throwable failure = catchThrowable(() -> make(next.call()));

    assertThat(Optional.ofNullable(failure)).isEqualTo(next.failure());
    assertSame(whileStalled, before, "during " + next);
    Between proven = failure == null ? new Between(asked, reachedStorage) : before;
    assertSame(originOfAge(), proven, "after " + next);
    return proven;
  }

  private void make(Call call) throws StorageException {
    switch (call) {
      case CONFIRMATION -> watched.confirm();
      case COMMIT -> watched.commit(BATCH);
      case BACKGROUND_COMMIT -> watched.await(watched.beginCommit(BATCH));
    }
  }

  private static void assertSame(Between told, Between expected, String when) {
    assertThat(told.earliest() - expected.latest()).as("too young %s", when).isNotPositive();
    assertThat(expected.earliest() - told.latest()).as("too old %s", when).isNotPositive();
  }

  /** The narrowest of many readings, since a thread can be held up in any one of them. */
  private Between originOfAge() {
    Between narrowest = readOrigin();
    for (int i = 0; i < 20; i++) {
      Between next = readOrigin();
      if (next.latest() - next.earliest() < narrowest.latest() - narrowest.earliest()) {
        narrowest = next;
      }
    }
    return narrowest;
  }

  private Between readOrigin() {
    long before = System.nanoTime();
    long age = watched.sinceProven().toNanos();
    return new Between(before - age, System.nanoTime() - age);
  }

  /** Far more than a reading takes, so that a wrong origin cannot pass for the right one. */
  private static void letTimePass() {
    long start = System.nanoTime();
    while (System.nanoTime() - start < 200_000) {
      Thread.onSpinWait();
    }
  }

  private StorageSession scripted(StorageSession session) {
    return new ForwardingSession(session) {
      @Override
      public long commit(Batch batch, Duration timeout) throws StorageException {
        stallAndEnd();
        return 1;
      }

      @Override
      public void confirm(Duration timeout) throws StorageException {
        stallAndEnd();
      }
    };
  }

  private void stallAndEnd() throws StorageException {
    reachedStorage = System.nanoTime();
    letTimePass();
    whileStalled = originOfAge();
    Throwable failure = step.failure().orElse(null);
    if (failure instanceof StorageException e) {
      throw e;
    } else if (failure instanceof RuntimeException e) {
      throw e;
    } else if (failure instanceof Error e) {
      throw e;
    }
  }
}
