package io.registrar.log.internal.storage;

import io.registrar.log.internal.consensus.model.DurableRecord;
import io.registrar.log.internal.port.IncompatibleStoreException;
import io.registrar.log.paxos.EnsembleId;
import io.registrar.log.paxos.MemberId;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;

/** Collects the state of a store during the scan on opening. */
final class StoreRecovery implements LogScan.Visitor {
  private static final int MAX_REPORTED_REGIONS = 100;

  final TreeMap<Long, SegmentHeader> segments = new TreeMap<>();
  final EntryIndex index = new EntryIndex();
  final List<DamagedRegion> damaged = new ArrayList<>();
  Optional<EnsembleId> ensemble = Optional.empty();
  boolean isEmpty = true;
  private final Directory directory;
  private final MemberId member;

  private StoreRecovery(Directory directory, MemberId member) {
    this.directory = directory;
    this.member = member;
  }

  /** The contents of a directory, and the end of its log. */
  record Found(StoreRecovery recovery, LogScan.Tail tail) {}

  static Found from(Directory directory, MemberId member) throws IOException {
    StoreRecovery recovery = new StoreRecovery(directory, member);
    return new Found(recovery, LogScan.of(directory, recovery));
  }

  @Override
  public void segment(SegmentHeader header, long bytes) throws IOException {
    if (!header.member().equals(member)) {
      throw new IncompatibleStoreException(
          directory.path(SegmentName.of(header.number()))
              + " belongs to member "
              + header.member().value()
              + ", and this is member "
              + member.value()
              + ": first check log_replica_id. If that is right, and these files were made under a"
              + " wrong id, move away the replicated_log directory and its .ensemble file."
              + " Otherwise give each member a directory of its own");
    }
    segments.put(header.number(), header);
  }

  @Override
  public void found(LocatedRecord stored) {
    isEmpty = false;
    index.note(stored);
    ensemble = ensembleOf(stored.record()).or(() -> ensemble);
  }

  @Override
  public void damaged(DamagedRegion region) {
    if (damaged.size() < MAX_REPORTED_REGIONS) {
      damaged.add(region);
    }
  }

  /** The ensemble id in a record, if it has one. */
  static Optional<EnsembleId> ensembleOf(DurableRecord durable) {
    if (durable instanceof DurableRecord.Begun it) {
      return Optional.of(it.founding().ensemble());
    } else if (durable instanceof DurableRecord.Joined it) {
      return it.ensemble();
    } else if (durable instanceof DurableRecord.Installed it) {
      return Optional.of(it.footing().base().ensemble());
    } else if (durable instanceof DurableRecord.Truncated it) {
      return Optional.of(it.footing().base().ensemble());
    }
    return Optional.empty();
  }
}
