package io.registrar.tck;

import io.registrar.spi.Batch;
import io.registrar.spi.ChangeEvent;
import io.registrar.spi.StorageException;
import io.registrar.spi.UnavailableException;
import io.registrar.tck.plain.FollowedPlainStorage;
import io.registrar.tck.plain.PlainSession;
import java.time.Duration;
import java.util.Optional;
import java.util.function.BiConsumer;

/** Feeds whose versions look right in a short test, and whose replay is wrong. */
final class BrokenReplays {
  private BrokenReplays() {}

  private static ChangeEvent rebuilt(ChangeEvent event, BiConsumer<Batch, Batch.Builder> fill) {
    if (!(event instanceof ChangeEvent.Committed commit)) {
      return event;
    }
    Batch.Builder batch = Batch.of(commit.batch().header()).delete(Samples.key("never there"));
    fill.accept(commit.batch(), batch);
    return new ChangeEvent.Committed(commit.version(), commit.epoch(), batch.build());
  }

  /** A storage whose feed rewrites each commit's batch with {@link #fill}. */
  private abstract static class Rebuilding extends FollowedPlainStorage {
    abstract void fill(Batch was, Batch.Builder is);

    @Override
    protected synchronized Optional<ChangeEvent> after(long told) {
      return super.after(told).map(event -> rebuilt(event, this::fill));
    }
  }

  /** The feed omits the deletes of every commit but the latest. */
  public static class CatchesUpWithoutDeletes extends FollowedPlainStorage {
    @Override
    protected synchronized Optional<ChangeEvent> after(long told) {
      return super.after(told)
          .map(
              event ->
                  told + 1 == version
                      ? event
                      : rebuilt(
                          event,
                          (was, is) -> was.puts().forEach(put -> is.put(put.key(), put.value()))));
    }
  }

  /** The feed returns each key's current value instead of the value that was committed. */
  public static class JoinsWithTheCurrentValues extends Rebuilding {
    @Override
    void fill(Batch was, Batch.Builder is) {
      was.puts().forEach(put -> is.put(put.key(), records.getOrDefault(put.key(), put.value())));
      was.deletes().forEach(is::delete);
    }
  }

  /** The feed returns only the first 1,000 deletes of a commit. */
  public static class TellsAPageOfACommit extends Rebuilding {
    @Override
    void fill(Batch was, Batch.Builder is) {
      was.puts().forEach(put -> is.put(put.key(), put.value()));
      was.deletes().stream().limit(1_000).forEach(is::delete);
    }
  }

  /** The feed reports a put of an empty value as a delete. */
  public static class TellsEmptyAsDeleted extends Rebuilding {
    @Override
    void fill(Batch was, Batch.Builder is) {
      was.puts()
          .forEach(
              put -> {
                if (put.value().length == 0) {
                  is.delete(put.key());
                } else {
                  is.put(put.key(), put.value());
                }
              });
      was.deletes().forEach(is::delete);
    }
  }

  /** The feed labels old commits with the current epoch. */
  public static class CatchesUpWithTheCurrentEpoch extends FollowedPlainStorage {
    @Override
    protected synchronized Optional<ChangeEvent> after(long told) {
      return super.after(told)
          .map(
              event ->
                  event instanceof ChangeEvent.Committed commit
                      ? new ChangeEvent.Committed(commit.version(), epoch, commit.batch())
                      : event);
    }
  }

  /** A watch that saw nothing for five seconds is replaced by one that begins at the head. */
  public static class ResumesFromNowWhenIdle extends FollowedPlainStorage {
    private long lastEvent = System.nanoTime();

    @Override
    protected synchronized Optional<ChangeEvent> after(long told) {
      boolean expired = System.nanoTime() - lastEvent > Duration.ofSeconds(5).toNanos();
      Optional<ChangeEvent> next = super.after(expired ? Math.max(told, version - 1) : told);
      lastEvent = next.isPresent() ? System.nanoTime() : lastEvent;
      return next;
    }
  }

  /** Publishes a commit to the feed, and then fails it with a timeout. */
  public static class TellsWhatTimedOut extends FollowedPlainStorage {
    @Override
    protected synchronized long commit(PlainSession by, Duration timeout, Batch batch)
        throws StorageException {
      if (timeout.toMillis() == 0) {
        keep(new ChangeEvent.Committed(version + 1, by.epoch(), copy(batch)));
        throw new UnavailableException("no time was left for the write");
      }
      return super.commit(by, timeout, batch);
    }
  }

  /** Publishes a commit to the feed even if its disk write failed. */
  public static class TellsWhatTheDiskRefused extends FollowedPlainStorage {
    @Override
    protected synchronized long commit(PlainSession by, Batch batch) throws StorageException {
      try {
        return super.commit(by, batch);
      } catch (UnavailableException e) {
        keep(new ChangeEvent.Committed(version + 1, by.epoch(), copy(batch)));
        throw e;
      }
    }
  }
}
