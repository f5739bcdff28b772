package io.registrar.tck;

import io.registrar.spi.Batch;
import io.registrar.spi.ChangeEvent;
import io.registrar.spi.ChangeFeed;
import io.registrar.spi.ClosedException;
import io.registrar.spi.StorageException;
import io.registrar.tck.plain.FollowedPlainStorage;
import io.registrar.tck.plain.PlainSession;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;

/** Storages whose change feeds each have one bug. */
final class BrokenChanges {
  private static final int ONE_IN = 7;

  private BrokenChanges() {}

  public static class SkipsAChange extends FollowedPlainStorage {
    @Override
    protected void tell(ChangeEvent.Committed commit) {
      if (commit.version() % ONE_IN != 0) {
        keep(commit);
      }
    }
  }

  public static class TellsAChangeTwice extends FollowedPlainStorage {
    private long again;

    @Override
    protected synchronized Optional<ChangeEvent> after(long told) {
      boolean second = told % ONE_IN == ONE_IN - 1 && again != told;
      again = told;
      return super.after(second ? told - 1 : told);
    }
  }

  public static class TellsTheLatestFirst extends FollowedPlainStorage {
    @Override
    protected synchronized Optional<ChangeEvent> after(long told) {
      ChangeEvent.Committed latest = kept.peekLast();
      return latest != null && told >= before && told < latest.version()
          ? Optional.of(latest)
          : super.after(told);
    }
  }

  public static class TellsBeforeItIsDurable extends FollowedPlainStorage {
    private static final long WRITE_DELAY_NANOS = 20_000_000;

    @Override
    protected long commit(PlainSession by, Batch batch) throws StorageException {
      synchronized (this) {
        requireOpen();
        requireLatest(by);
        version++;
        keep(new ChangeEvent.Committed(version, by.epoch(), copy(batch)));
      }
      LockSupport.parkNanos(WRITE_DELAY_NANOS);
      synchronized (this) {
        version--;
        return super.commit(by, batch);
      }
    }

    @Override
    protected void tell(ChangeEvent.Committed commit) {
      // commit() has already published the event.
    }
  }

  public static class TellsWhatIsRefused extends FollowedPlainStorage {
    @Override
    protected synchronized long commit(PlainSession by, Batch batch) throws StorageException {
      keep(new ChangeEvent.Committed(version + 1, by.epoch(), copy(batch)));
      return super.commit(by, batch);
    }

    @Override
    protected void tell(ChangeEvent.Committed commit) {
      // commit() has already published the event.
    }
  }

  public static class LeavesAGap extends FollowedPlainStorage {
    @Override
    protected synchronized Optional<ChangeEvent> after(long told) {
      return super.after(told < before ? before : told);
    }
  }

  public static class ForgetsItAllUnsaid extends FollowedPlainStorage {
    private long begun;

    @Override
    protected void opened() {
      super.opened();
      begun = before;
    }

    @Override
    protected synchronized Optional<ChangeEvent> after(long told) {
      return super.after(Math.max(told, begun));
    }
  }

  public static class WaitsForWhatIsBeyond extends FollowedPlainStorage {
    @Override
    protected synchronized Optional<ChangeEvent> after(long told) {
      return told > version ? Optional.empty() : super.after(told);
    }
  }

  public static class GoesOnAfterTheSnapshot extends FollowedPlainStorage {
    private boolean said;

    @Override
    protected synchronized Optional<ChangeEvent> after(long told) {
      if (told >= before || !said) {
        said = told < before;
        return super.after(told);
      }
      return super.after(before);
    }

    @Override
    protected boolean staysBehind() {
      return false;
    }
  }

  public static class LetsTheWaitingWait extends FollowedPlainStorage {
    @Override
    public ChangeFeed changes(long afterVersion) throws StorageException {
      ChangeFeed feed = super.changes(afterVersion);
      AtomicBoolean closed = new AtomicBoolean();
      return new ChangeFeed() {
        @Override
        public ChangeEvent next(Duration timeout) throws StorageException {
          ChangeEvent event = feed.next(timeout);
          if (closed.get()) {
            throw new ClosedException("closed while it waited");
          }
          return event;
        }

        @Override
        public void close() {
          closed.set(true);
        }
      };
    }
  }
}
