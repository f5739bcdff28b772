package io.registrar.tck.plain;

import io.registrar.spi.Batch;
import io.registrar.spi.ChangeEvent;
import io.registrar.spi.CommitUnknownException;
import io.registrar.spi.Floor;
import io.registrar.spi.Snapshot;
import io.registrar.spi.StorageException;
import io.registrar.spi.StorageSession;
import io.registrar.spi.UnavailableException;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.locks.LockSupport;

/**
 * A plain storage that acknowledges and publishes a commit once a replica has it, unless its {@link
 * ReplicaMistake} says otherwise.
 */
final class ReplicatedPlainStorage extends FollowedPlainStorage {
  /** Not the first, so that a kit which stalls only one replica misses the mistake. */
  private static final int NEAREST = 1;

  private final PlainReplicas replicas;
  private final ReplicaMistake mistake;

  ReplicatedPlainStorage(PlainReplicas replicas, ReplicaMistake mistake) {
    this.replicas = replicas;
    this.mistake = mistake;
  }

  @Override
  protected void opened() {
    super.opened();
    ship();
  }

  @Override
  protected void persist() throws IOException {
    super.persist();
    ship();
  }

  private void ship() {
    replicas.ship(new PlainContents(version, epoch, header, new TreeMap<>(records)));
  }

  @Override
  protected long commit(PlainSession by, Batch batch) throws StorageException {
    long made = super.commit(by, batch);
    if (replicas.safe().version() >= made || mistake == ReplicaMistake.WAITS_FOR_NO_REPLICA) {
      return made;
    }
    while (mistake == ReplicaMistake.WAITS_FOR_REPLICAS_FOR_EVER
        && !Thread.currentThread().isInterrupted()) {
      LockSupport.park();
    }
    String late = "no replica has version " + made;
    throw mistake == ReplicaMistake.FAILS_WHEN_REPLICAS_ARE_LATE
        ? new UnavailableException(late)
        : new CommitUnknownException(late);
  }

  @Override
  public synchronized Snapshot read(Duration timeout) throws StorageException {
    requireOpen();
    return snapshotOf(
        mistake == ReplicaMistake.READS_FROM_A_REPLICA ? replicas.copy(NEAREST) : replicas.safe());
  }

  @Override
  protected StorageSession session(Floor floor) {
    return mistake == ReplicaMistake.TAKES_ITS_SNAPSHOT_FROM_A_REPLICA
        ? new PlainSession(this, epoch, floor.version(), snapshotOf(replicas.copy(NEAREST)))
        : super.session(floor);
  }

  private PlainSnapshot snapshotOf(PlainContents copy) {
    return new PlainSnapshot(
        this, copy.version(), copy.epoch(), copy.header(), new TreeMap<>(copy.records()));
  }

  @Override
  protected synchronized void confirm(PlainSession by) throws StorageException {
    requireOpen();
    if (mistake != ReplicaMistake.CONFIRMS_ON_A_REPLICA
        || replicas.copy(NEAREST).epoch() != by.epoch()) {
      super.confirm(by);
    }
  }

  @Override
  protected synchronized Optional<ChangeEvent> after(long told) {
    return super.after(told)
        .filter(
            event ->
                mistake == ReplicaMistake.FEEDS_FROM_THE_PRIMARY
                    || !(event instanceof ChangeEvent.Committed commit)
                    || commit.version() <= replicas.safe().version());
  }
}
