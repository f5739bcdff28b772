package io.registrar.internal.elector.follow;

import io.registrar.RegistryState;
import io.registrar.internal.records.failure.UnreadableRecordsException;
import io.registrar.internal.registrar.calls.CallSite;
import io.registrar.internal.registrar.header.HeaderLineage;
import io.registrar.internal.registrar.header.HeaderMigration;
import io.registrar.internal.registrar.header.RegistryHeader;
import io.registrar.internal.registrar.header.StoredRegistry;
import io.registrar.internal.registrar.recovery.RegistrarSetup;
import io.registrar.internal.registrar.recovery.RegistryValidation;
import io.registrar.internal.registrar.watch.LatestRegistry;
import io.registrar.internal.registrar.witness.UnfitRegistryException;
import io.registrar.internal.registrar.witness.Unreadable;
import io.registrar.record.Records;
import io.registrar.record.RecordsFollower;
import io.registrar.record.Registry;
import io.registrar.spi.Batch;
import io.registrar.spi.Capability;
import io.registrar.spi.ChangeEvent;
import io.registrar.spi.ChangeFeed;
import io.registrar.spi.HeadLookup;
import io.registrar.spi.Header;
import io.registrar.spi.RecordKey;
import io.registrar.spi.SharedArrays;
import io.registrar.spi.Storage;
import io.registrar.spi.StorageException;
import io.registrar.spi.StoredRecord;
import io.registrar.spi.UnavailableException;
import io.registrar.spi.support.Deadline;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Applies a storage's change feed to a warm copy, and verifies each step by the digest. */
final class CommitApplier {
  static final Duration PAUSE = Duration.ofMillis(200);
  private static final Duration PERIOD = Duration.ofSeconds(1);

  private static final Logger LOG = LoggerFactory.getLogger(CommitApplier.class);

  private final Storage storage;
  private final RegistrarSetup setup;
  private final StandbyThread thread;
  private final LatestRegistry latest;
  private volatile @Nullable ChangeFeed open;

  // Confined to the thread that follows.
  private ChangeEvent.@Nullable Committed unrecorded;
  private RecordsFollower records;
  private HeaderMigration fitting = HeaderMigration.NONE;
  private int recordsMigrated = -1;
  private boolean advanced;
  private long recordedAt = System.nanoTime() - PERIOD.toNanos();

  /** Why a copy cannot be continued. */
  enum Break {
    TOO_OLD("the storage cannot tell what has changed since this master's copy"),
    MISMATCH("this master's copy did not match the registry's digest after a change");

    final String explanation;

    Break(String explanation) {
      this.explanation = explanation;
    }
  }

  CommitApplier(Storage storage, RegistrarSetup setup, StandbyThread thread) {
    this.storage = storage;
    this.setup = setup;
    this.thread = thread;
    this.latest = setup.latest();
    this.records = new RecordsFollower(setup.options().types(), setup.decoding());
  }

  /** Whether the feed merges commits. Such a storage may be unable to serve it for a long time. */
  boolean merges() {
    return storage.mergedFeed().isPresent() && !storage.capabilities().contains(Capability.CHANGES);
  }

  /** Follows until the copy cannot be continued, or is closed. */
  Break follow(Registry from, ReadAhead ahead) throws StorageException, UnfitRegistryException {
    Registry now = from;
    advanced = false;
    try (ChangeFeed feed = ahead.feedAfter(now.version())) {
      open = feed; // either a concurrent close sees the feed, or this thread sees the close
      while (!thread.isStopped()) {
        ChangeEvent event = next(feed).orElse(null);
        if (event instanceof ChangeEvent.StartFromSnapshot) {
          break;
        }
        if (event instanceof ChangeEvent.Committed commit) {
          RegistryHeader header = activeHeader(commit);
          Records after = after(now.records(), commit);
          if (!header.describes(after)) {
            return Break.MISMATCH;
          }
          if (!header.migrated().equals(fitting)) {
            setup.migrationCheck().requireFit(header, after);
            fitting = header.migrated();
          }
          LatestRegistry.Step step = new LatestRegistry.Step(now.version(), commit.batch());
          now = new Registry(commit.version(), commit.epoch(), after);
          try {
            latest.advance(now, new HeaderLineage(header), step);
          } catch (UnreadableRecordsException e) {
            throw Unreadable.refusal(e, commit.version());
          }
          advanced = true;
          unrecorded = commit;
        }
        recordIfDue();
      }
    }
    return Break.TOO_OLD;
  }

  /** Whether the last call of {@link #follow} got any commit. */
  boolean hasAdvanced() {
    return advanced;
  }

  private Records after(Records before, ChangeEvent.Committed commit)
      throws UnfitRegistryException {
    try {
      return records.after(before, commit.batch());
    } catch (UnreadableRecordsException e) {
      throw Unreadable.refusal(e, commit.version());
    }
  }

  /**
   * Waits until each of these records has been removed or made readable. Returns early if the feed
   * cannot tell, or the copy is closed.
   *
   * @param limit when to return all the same, since the cause may lie outside the bytes
   * @param left is told, after each commit, which remain
   */
  void awaitRepair(Unreadable found, Deadline limit, Consumer<Unreadable> left)
      throws StorageException, UnfitRegistryException {
    Set<RecordKey> keys = new TreeSet<>(found.keys());
    try (ChangeFeed feed = feedAfter(found.version())) {
      open = feed;
      while (!thread.isStopped() && !keys.isEmpty() && !limit.hasPassed()) {
        ChangeEvent event = next(feed).orElse(null);
        if (event instanceof ChangeEvent.StartFromSnapshot) {
          return;
        } else if (event instanceof ChangeEvent.Committed commit) {
          activeHeader(commit);
          commit.batch().deletes().forEach(keys::remove);
          commit.batch().puts().stream()
              .filter(put -> keys.contains(put.key()) && isReadable(put))
              .forEach(put -> keys.remove(put.key()));
          if (!keys.isEmpty()) {
            left.accept(new Unreadable(List.copyOf(keys), found.cause(), commit.version()));
          }
        }
      }
    }
  }

  private boolean isReadable(StoredRecord record) {
    try {
      records.after(
          Records.EMPTY, Batch.of(Header.EMPTY).put(record.key(), record.value()).build());
      return true;
    } catch (UnreadableRecordsException still) {
      return false;
    }
  }

  /** Whether the feed has the latest commit. It has not on PostgreSQL without its journal table. */
  boolean isFeedKept() throws StorageException {
    long version = StoredRegistry.head(storage, setup.options().fetchTimeout()).version();
    if (version == 0) {
      return true;
    }
    try (ChangeFeed feed = feedAfter(version - 1)) {
      return next(feed).orElse(null) instanceof ChangeEvent.Committed;
    }
  }

  /** Records the latest commit in the witness, once a period at most. */
  private synchronized void recordIfDue() throws UnfitRegistryException {
    ChangeEvent.Committed last = unrecorded;
    if (last != null && !thread.isStopped() && System.nanoTime() - recordedAt >= PERIOD.toNanos()) {
      unrecorded = null;
      RegistryValidation.of(storage, setup)
          .saw(new HeadLookup.Head(last.version(), last.epoch(), last.batch().header()));
      recordedAt = System.nanoTime();
    }
  }

  /**
   * Call it after stopping the thread. It waits for the witness, so the work directory is then
   * free.
   */
  synchronized void close() {
    ChangeFeed feed = open;
    if (feed != null) {
      feed.close();
    }
  }

  ChangeFeed feedAfter(long version) throws StorageException {
    ChangeFeed feed =
        setup
            .calls()
            .make(
                CallSite.STORAGE,
                setup.options().fetchTimeout(),
                () ->
                    merges()
                        ? storage.mergedFeed().orElseThrow().mergedChanges(version)
                        : storage.changes(version));
    return new WatchedFeed(feed, setup.calls());
  }

  /**
   * A move's final commit must be noticed here. Its leader is terminating, and if that costs the
   * source its quorum, the header can no longer be read from the storage.
   */
  private RegistryHeader activeHeader(ChangeEvent.Committed commit) throws UnfitRegistryException {
    RegistryHeader header = RegistryHeader.read(commit.batch().header());
    if (header.state() != RegistryState.ACTIVE
        || !header.hasLevelKnownTo(setup.newestLevel())
        || !fits(header.migrated())) {
      RegistryValidation.of(storage, setup)
          .check(commit.batch().header(), commit.epoch(), commit.version());
    }
    if (header.migrated().done() != recordsMigrated) {
      recordsMigrated = header.migrated().done();
      records =
          new RecordsFollower(
              setup.migrator().decodable(setup.options().types(), recordsMigrated),
              setup.decoding());
    }
    return header;
  }

  private boolean fits(HeaderMigration had) {
    return had.equals(fitting) || had.misfit(setup.options().migrations()).isEmpty();
  }

  /** Empty if the storage is unavailable; the feed later resumes where it stopped. */
  private Optional<ChangeEvent> next(ChangeFeed feed) throws StorageException {
    try {
      return Optional.of(SharedArrays.next(feed, PERIOD));
    } catch (UnavailableException e) {
      LOG.debug("the change feed is temporarily unavailable", e);
      thread.pause(PAUSE);
      return Optional.empty();
    }
  }
}
