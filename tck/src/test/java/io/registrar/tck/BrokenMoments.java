package io.registrar.tck;

import io.registrar.internal.base.disk.OwnerFile;
import io.registrar.spi.Batch;
import io.registrar.spi.Candidate;
import io.registrar.spi.ChangeEvent;
import io.registrar.spi.ChangeFeed;
import io.registrar.spi.ClosedException;
import io.registrar.spi.Leadership;
import io.registrar.spi.StorageException;
import io.registrar.spi.UnavailableException;
import io.registrar.spi.support.Uninterruptibly;
import io.registrar.tck.plain.ElectingPlainStorage;
import io.registrar.tck.plain.FollowedPlainStorage;
import io.registrar.tck.plain.PlainSession;
import io.registrar.tck.plain.PlainStorage;
import io.registrar.tck.plain.SharedPlainStorage;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** Storages whose fault shows only at a moment, or in a state, that a test has to bring about. */
final class BrokenMoments {
  private BrokenMoments() {}

  private static void pause(long millis) {
    Uninterruptibly.sleep(Duration.ofMillis(millis));
  }

  public static class IsAtomicOnlyForItsOwnReaders extends SharedPlainStorage {
    @Override
    protected void apply(Batch batch) {
      super.apply(batch);
      try {
        persist();
      } catch (IOException e) {
        throw new AssertionError(e);
      }
      pause(5);
    }
  }

  public static class TearsLateInASlowCommit extends PlainStorage {
    @Override
    protected void apply(Batch batch) {
      pause(10);
      super.apply(batch);
      try {
        persist();
      } catch (IOException e) {
        throw new AssertionError(e);
      }
      pause(25);
    }
  }

  public static class FailsOnALateInterrupt extends PlainStorage {
    @Override
    protected long commit(PlainSession by, Batch batch) throws StorageException {
      pause(30);
      if (Thread.currentThread().isInterrupted()) {
        throw new UnavailableException("interrupted before the write");
      }
      long made = super.commit(by, batch);
      pause(30);
      if (Thread.currentThread().isInterrupted()) {
        throw new UnavailableException("interrupted while waiting for the sync");
      }
      return made;
    }
  }

  public static class AcknowledgesOnALateClose extends PlainStorage {
    @Override
    protected long commit(PlainSession by, Batch batch) throws StorageException {
      pause(25);
      requireOpen();
      pause(25);
      try {
        return super.commit(by, batch);
      } catch (ClosedException takenForDone) {
        return version + 1;
      }
    }
  }

  public static class CrashesWhenClosedInItsWait extends FollowedPlainStorage {
    @Override
    public ChangeFeed changes(long afterVersion) throws StorageException {
      ChangeFeed feed = super.changes(afterVersion);
      return new ChangeFeed() {
        private boolean subscribed;

        @Override
        public ChangeEvent next(Duration timeout) throws StorageException {
          pause(subscribed ? 0 : 150);
          subscribed = true;
          ChangeEvent ready = feed.next(Duration.ZERO);
          try {
            return ready instanceof ChangeEvent.Quiet ? feed.next(timeout) : ready;
          } catch (ClosedException e) {
            throw new IllegalStateException("the subscription is gone", e);
          }
        }

        @Override
        public void close() {
          feed.close();
        }
      };
    }
  }

  public static class LeadsUnnamedAfterAWait extends ElectingPlainStorage {
    private int tries;

    @Override
    protected Optional<Leadership> tryToLead(Candidate candidate) throws StorageException {
      Optional<Leadership> won = super.tryToLead(tries < 3 ? candidate : ElectionRules.FIRST);
      tries = won.isPresent() ? 0 : tries + 1;
      return won;
    }
  }

  public static class LetsItsLeaseRunOut extends ElectingPlainStorage {
    @Override
    protected void giveBack(OwnerFile lease) {
      CompletableFuture.delayedExecutor(1_500, TimeUnit.MILLISECONDS, Runnable::run)
          .execute(
              () -> {
                try {
                  super.giveBack(lease);
                } catch (IOException e) {
                  throw new AssertionError(e);
                }
              });
    }
  }

  public static class TrimsAtAThousandUnsaid extends FollowedPlainStorage {
    @Override
    protected void tell(ChangeEvent.Committed commit) {
      kept.add(commit);
      if (kept.size() > 1_000) {
        kept.remove();
      }
      notifyAll();
    }
  }
}
