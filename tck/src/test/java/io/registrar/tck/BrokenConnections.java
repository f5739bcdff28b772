package io.registrar.tck;

import io.registrar.spi.Batch;
import io.registrar.spi.CommitUnknownException;
import io.registrar.spi.FencedException;
import io.registrar.spi.StorageException;
import io.registrar.spi.UnavailableException;
import io.registrar.tck.fault.Deadline;
import io.registrar.tck.plain.PlainServer;
import io.registrar.tck.plain.PlainSession;
import io.registrar.tck.plain.PlainStorage;
import io.registrar.tck.plain.RemotePlainStorageProvider;
import io.registrar.tck.plain.SharedPlainStorage;
import java.time.Duration;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/** Remote storages that each have one bug, which shows when the connection fails. */
final class BrokenConnections {
  private BrokenConnections() {}

  /** Reports a commit as failed when its reply is lost, although it may have taken effect. */
  public static class CallsALostAnswerAFailure extends RemotePlainStorageProvider {
    @Override
    protected PlainStorage storage() {
      return new SharedPlainStorage();
    }
  }

  /** Reports the session as fenced when a commit's reply is lost. */
  public static class TakesALostAnswerForAFence extends RemotePlainStorageProvider {
    @Override
    protected PlainStorage storage() {
      return new Remote() {
        @Override
        protected synchronized long commit(PlainSession by, Batch batch) throws StorageException {
          try {
            return super.commit(by, batch);
          } catch (CommitUnknownException e) {
            throw new FencedException("another has written", e);
          }
        }
      };
    }
  }

  /** Checks the epoch on the client, and then writes unconditionally. */
  public static class WritesWithoutACondition extends RemotePlainStorageProvider {
    @Override
    protected long follows(long known) {
      return PlainServer.ANY;
    }
  }

  /** Applies a failed batch together with the next commit. */
  public static class SendsTheFailedWithTheNext extends RemotePlainStorageProvider {
    @Override
    protected PlainStorage storage() {
      return new Remote() {
        private @Nullable Batch failed;

        @Override
        protected synchronized long commit(PlainSession by, Batch batch) throws StorageException {
          try {
            long made = super.commit(by, batch);
            failed = null;
            return made;
          } catch (UnavailableException e) {
            failed = batch;
            throw e;
          }
        }

        @Override
        protected void apply(Batch batch) {
          if (failed != null) {
            super.apply(failed);
          }
          super.apply(batch);
        }
      };
    }
  }

  /** Keeps reconnecting long after the caller's timeout. */
  public static class ConnectsAgainWithoutADeadline extends RemotePlainStorageProvider {
    @Override
    protected PlainStorage storage() {
      return new Remote() {
        @Override
        protected synchronized long commit(PlainSession by, Batch batch) throws StorageException {
          Deadline own = Deadline.after(Duration.ofSeconds(9));
          while (true) {
            try {
              return super.commit(by, batch);
            } catch (UnavailableException e) {
              if (own.hasPassed()) {
                throw e;
              }
              LockSupport.parkNanos(20_000_000);
            }
          }
        }
      };
    }
  }
}
