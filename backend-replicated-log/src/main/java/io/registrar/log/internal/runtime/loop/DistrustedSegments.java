package io.registrar.log.internal.runtime.loop;

import io.registrar.internal.base.message.Causes;
import io.registrar.internal.base.message.DeduplicatedWarning;
import io.registrar.log.internal.consensus.model.Entry;
import io.registrar.log.internal.consensus.step.Output;
import io.registrar.log.internal.port.LogMember;
import io.registrar.log.internal.storage.DamagedEntryException;
import io.registrar.log.internal.storage.RecordStore;
import io.registrar.log.internal.storage.UnreadableEntryException;
import io.registrar.log.replica.ReplicaStatus;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * What a running replica does about a read that has failed. It keeps its vote, because its promise
 * and its accepted entry are in memory, and each new segment repeats them. It only distrusts the
 * segment, until a snapshot has made that obsolete. The newest such segment stands for all.
 */
final class DistrustedSegments {
  private static final Logger LOG = LoggerFactory.getLogger(DistrustedSegments.class);

  private final RecordStore store;
  private final DirectoryWatch directory;
  private final StoreWriter writer;
  private final ReplicaMetrics metrics;
  private final DeduplicatedWarning unreadable = new DeduplicatedWarning(LOG);

  /** Whether a distrusted segment has shown more than an error that may pass. */
  private volatile boolean corrupt;

  DistrustedSegments(ReplicaSetup setup, StoreWriter writer, ReplicaMetrics metrics) {
    this.store = setup.store();
    this.directory = setup.directory();
    this.writer = writer;
    this.metrics = metrics;
  }

  /** The entries that a peer has asked for; none if the read fails. For the replica's thread. */
  List<Entry> loadOrNone(Output.Load load, ReplicaStatus status) {
    try {
      List<Entry> entries = writer.read(load.from(), load.through(), load.most());
      unreadable.reset();
      return entries;
    } catch (IOException e) {
      readFailed(e, status);
      unreadable.warn(
          "entries cannot be read now, and a member has to wait for them", Causes.message(e));
      return List.of();
    }
  }

  /** For the replica's thread. */
  void readFailed(IOException failure, ReplicaStatus status) {
    Optional<Path> segment = segmentOf(failure);
    if (segment.isEmpty() || !mayBeginSegment(status)) {
      return;
    }
    Optional<Path> before = store.distrusted();
    boolean wasCorrupt = corrupt && before.isPresent();
    boolean isDamage = failure instanceof DamagedEntryException;
    boolean isNewer = before.filter(newest -> newest.compareTo(segment.get()) >= 0).isEmpty();
    corrupt = wasCorrupt || isDamage;
    if (isNewer || (isDamage && !wasCorrupt)) {
      LOG.warn("{}; the next checkpoint replaces this segment", Causes.message(failure));
      metrics.damaged(isDamage ? 1 : 0);
      writer.distrust(segment.get());
    }
  }

  private static Optional<Path> segmentOf(IOException failure) {
    if (failure instanceof DamagedEntryException it) {
      return it.file();
    }
    return failure instanceof UnreadableEntryException it
        ? Optional.of(it.file())
        : Optional.empty();
  }

  /** A new segment might fail without its directory, and end the master that has the only copy. */
  private boolean mayBeginSegment(ReplicaStatus status) {
    return !directory.hasFoundAnother()
        && !(LogMember.isOnlyVoter(status) && store.deletedFile().isPresent());
  }

  /**
   * One that a snapshot would make obsolete. While it is still the active one, the snapshot's first
   * chunk would keep it alive. For any thread.
   */
  Optional<Path> replaceable() {
    return store.distrusted().filter(any -> !writer.isRenewing());
  }

  /** Present while this member could not start again. For any thread. */
  Optional<Path> corrupt() {
    return store.distrusted().filter(any -> corrupt);
  }
}
