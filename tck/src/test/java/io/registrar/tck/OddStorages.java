package io.registrar.tck;

import io.registrar.spi.Batch;
import io.registrar.spi.CommitUnknownException;
import io.registrar.spi.Floor;
import io.registrar.spi.Snapshot;
import io.registrar.spi.StorageException;
import io.registrar.spi.StorageSession;
import io.registrar.spi.UnavailableException;
import io.registrar.tck.plain.PlainSession;
import io.registrar.tck.plain.PlainStorage;
import io.registrar.tck.plain.PlainStorageProvider;
import java.io.IOException;
import java.time.Duration;
import java.util.Locale;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;

/** Storages with unusual but correct behaviour, which the kit must accept. */
final class OddStorages {
  private OddStorages() {}

  /** A provider that is found by a name of its own (rule 10). */
  abstract static class Odd extends PlainStorageProvider {
    @Override
    public String name() {
      return "plain_" + getClass().getSimpleName().toLowerCase(Locale.ROOT);
    }
  }

  public static class EpochsJumpByAMillion extends Odd {
    @Override
    protected PlainStorage storage() {
      return new PlainStorage() {
        @Override
        protected long nextEpoch(Floor floor) {
          return super.nextEpoch(floor) + 999_999;
        }
      };
    }
  }

  /**
   * Delays each call by a tenth of its timeout, up to 1 ms. Every fiftieth call is delayed longer,
   * as on a busy disk.
   */
  public static class EveryCallIsSlow extends Odd {
    private static final Duration SYNC = Duration.ofMillis(1);
    private static final Duration BUSY = Duration.ofMillis(50);
    private static final int BUSY_ONE_IN = 50;
    private static final AtomicInteger CALLS = new AtomicInteger();

    @Override
    protected PlainStorage storage() {
      return new PlainStorage() {
        @Override
        public StorageSession acquire(String owner, Floor floor, Duration timeout)
            throws StorageException {
          linger(timeout);
          return super.acquire(owner, floor, timeout);
        }

        @Override
        public Snapshot read(Duration timeout) throws StorageException {
          linger(timeout);
          return super.read(timeout);
        }

        @Override
        protected long commit(PlainSession by, Duration timeout, Batch batch)
            throws StorageException {
          linger(timeout);
          return super.commit(by, timeout, batch);
        }
      };
    }

    private static void linger(Duration timeout) {
      Duration most = CALLS.incrementAndGet() % BUSY_ONE_IN == 0 ? BUSY : SYNC;
      Duration tenth = timeout.dividedBy(10);
      LockSupport.parkNanos((tenth.compareTo(most) < 0 ? tenth : most).toNanos());
    }
  }

  public static class AFifthOfCommitsIsUnknown extends Odd {
    @Override
    protected PlainStorage storage() {
      return new EveryFifth() {
        @Override
        long fifth(PlainSession by, Batch batch, int which) throws StorageException {
          if (which % 2 == 0) {
            super.fifth(by, batch, which);
          }
          throw new CommitUnknownException("the answer to the commit was lost");
        }
      };
    }
  }

  public static class AFifthOfCommitsIsUnavailable extends Odd {
    @Override
    protected PlainStorage storage() {
      return new EveryFifth() {
        @Override
        long fifth(PlainSession by, Batch batch, int which) throws StorageException {
          throw new UnavailableException("nothing was sent: the connection was lost before");
        }
      };
    }
  }

  /**
   * Fails a fifth of commits, and of calls to {@code acquire}, {@code read} and {@code confirm}.
   * Every second failed {@code acquire} still fences, which the contract allows.
   */
  public static class AFifthOfCallsIsUnavailable extends Odd {
    @Override
    protected PlainStorage storage() {
      return new EveryFifth() {
        private int acquires;
        private int reads;
        private int confirms;

        @Override
        long fifth(PlainSession by, Batch batch, int which) throws StorageException {
          throw new UnavailableException("nothing was sent: the connection was lost before");
        }

        @Override
        public synchronized StorageSession acquire(String owner, Floor floor, Duration timeout)
            throws StorageException {
          requireOpen();
          acquires++;
          if (acquires % 5 == 2) {
            if (acquires % 2 == 0) {
              super.acquire(owner, floor, timeout);
            }
            throw new UnavailableException("whether the epoch was raised is not known");
          }
          return super.acquire(owner, floor, timeout);
        }

        @Override
        public synchronized Snapshot read(Duration timeout) throws StorageException {
          requireOpen();
          reads++;
          if (reads % 5 == 2) {
            throw new UnavailableException("nobody has answered the read");
          }
          return super.read(timeout);
        }

        @Override
        protected synchronized void confirm(PlainSession by) throws StorageException {
          requireOpen();
          confirms++;
          if (confirms % 5 == 2) {
            throw new UnavailableException("nobody has answered the confirm");
          }
          super.confirm(by);
        }
      };
    }
  }

  /** Once a write has failed, nothing is written until the storage was opened anew. */
  public static class RefusesUntilItIsReopened extends Odd {
    @Override
    protected PlainStorage storage() {
      return new PlainStorage() {
        private boolean failed;

        @Override
        protected void persist() throws IOException {
          if (failed) {
            throw new IOException("a write had failed before: the storage must be opened anew");
          }
          try {
            super.persist();
          } catch (IOException e) {
            failed = true;
            throw e;
          }
        }
      };
    }
  }

  /** Reports the outcome of a failed write as unknown, since it may have reached the disk. */
  public static class DoubtsAfterAnError extends Odd {
    @Override
    protected PlainStorage storage() {
      return new PlainStorage() {
        @Override
        protected synchronized long commit(PlainSession by, Batch batch) throws StorageException {
          try {
            return super.commit(by, batch);
          } catch (UnavailableException e) {
            throw new CommitUnknownException("the write has failed, and may be there", e);
          }
        }
      };
    }
  }

  /** Routes every fifth valid commit to {@link #fifth}, for subclasses to override. */
  abstract static class EveryFifth extends PlainStorage {
    private int commits;

    long fifth(PlainSession by, Batch batch, int which) throws StorageException {
      return super.commit(by, batch);
    }

    @Override
    protected synchronized long commit(PlainSession by, Batch batch) throws StorageException {
      requireOpen();
      requireLatest(by);
      limits().check(batch);
      commits++;
      return commits % 5 == 2 ? fifth(by, batch, commits / 5) : super.commit(by, batch);
    }
  }
}
