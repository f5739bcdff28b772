package io.registrar.tck;

import io.registrar.spi.StorageSession;
import io.registrar.tck.OutcomeRules.Outcome;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.Assertions;

/** Interrupts commits before they begin and all along their way, however quick or slow they are. */
final class InterruptedCommits implements OutcomeRules.Attempt {
  private static final int EARLY_NANOS = 1_500_000;

  private final Random random = new Random(52);
  private int attempts;

  /** How long the latest undisturbed commit took. */
  private long commitNanos;

  @Override
  public Outcome make(StorageSession session, int n) throws Exception {
    int turn = attempts++ % 10;
    if (turn == 0) {
      long began = System.nanoTime();
      Outcome told = OutcomeRules.outcome(session, n, RegistryUnderTest.timeout());
      commitNanos = System.nanoTime() - began;
      return told;
    }
    long span = turn % 2 == 0 ? commitNanos : EARLY_NANOS;
    return interruptedAfter(turn == 1 ? 0 : random.nextLong(span + 1), session, n);
  }

  private static Outcome interruptedAfter(long nanos, StorageSession session, int n)
      throws Exception {
    CompletableFuture<Thread> committing = new CompletableFuture<>();
    CompletableFuture<Boolean> sent = new CompletableFuture<>();
    try (Workers workers = new Workers()) {
      Future<Outcome> call =
          workers.start(
              () -> {
                committing.complete(Thread.currentThread());
                if (nanos == 0) {
                  sent.join();
                }
                Outcome told = OutcomeRules.outcome(session, n, RegistryUnderTest.timeout());
                sent.join();
                Assertions.assertTrue(
                    Thread.currentThread().isInterrupted(), "the commit swallowed the interrupt");
                Assertions.assertTrue(
                    told == Outcome.COMMITTED || !session.ignoresInterrupts(),
                    () -> "it says that it ignores interrupts, and by one ended " + told);
                return told;
              });
      try {
        Thread caller = Workers.result(committing);
        LockSupport.parkNanos(nanos);
        caller.interrupt();
      } finally {
        sent.complete(true);
      }
      return Workers.result(call);
    }
  }
}
