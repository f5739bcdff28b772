package io.registrar.log.internal.runtime;

import io.registrar.log.internal.consensus.model.Ballot;
import io.registrar.log.internal.runtime.loop.PeerMetrics;
import io.registrar.log.internal.runtime.loop.ReplicaLoop;
import io.registrar.log.internal.runtime.monitor.ConnectionMonitor;
import io.registrar.log.paxos.LogBase;
import io.registrar.log.paxos.MemberId;
import io.registrar.log.replica.ReplicaStatus;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** The metrics of one member, under the names of Apache Mesos where it has them. */
final class LogGauges {
  /** The set of gauges is fixed while a storage is open, so each likely member id has one. */
  private static final int MAX_GAUGED_ID = 9;

  private static final Long NO_MEMBER = -1L;

  private LogGauges() {}

  static Map<String, Long> read(LogNode node) {
    ReplicaLoop loop = node.loop();
    ReplicaStatus status = loop.status();
    Optional<LogBase> base = status.base();
    Map<String, Long> gauges = new TreeMap<>();
    gauges.put("log_recovered", status.votes() ? 1L : 0L);
    gauges.put(
        "log_ensemble_size", base.map(it -> (long) it.membership().voters().size()).orElse(0L));
    gauges.put("log_coordinator", status.role() == ReplicaStatus.Role.COORDINATOR ? 1L : 0L);
    gauges.put("log_position", status.chosen().value());
    gauges.put(
        "log_begin", status.footing().map(footing -> footing.base().begin().value()).orElse(0L));
    gauges.put("log_epoch", base.map(LogBase::epoch).orElse(0L));
    gauges.put("log_version", base.map(LogBase::version).orElse(0L));
    gauges.put("log_sync_us", loop.metrics().lastSync().toNanos() / 1_000);
    gauges.put("log_recoveries", loop.metrics().recoveries());
    gauges.put("log_damages", loop.metrics().damages());
    gauges.put("log_elections", loop.metrics().elections());
    gauges.put("log_refused_connections", node.refusedConnections());
    gauges.put(
        "log_unconnected_voters",
        (long) node.connections().map(ConnectionMonitor::unconnectedVoters).orElse(0));
    gauges.put("log_frames_forgotten", loop.droppedFrames());

    gauges.put("log_failed", status.failure() == null || status.isClosed() ? 0L : 1L);
    putPeers(loop.metrics().peers(), gauges);
    if (status.role() == ReplicaStatus.Role.COORDINATOR) {
      gauges.put("log_leader", (long) status.member().id().value());
    }
    return gauges;
  }

  private static void putPeers(PeerMetrics peers, Map<String, Long> gauges) {
    Ballot promised = peers.promised();
    boolean none = promised.equals(Ballot.NONE);
    gauges.put("log_ballot", none ? 0L : promised.round());
    gauges.put("log_leader", none ? 0L : promised.proposer().id().value());
    gauges.put("log_lag", peers.lags().values().stream().max(Long::compare).orElse(0L));
    for (int id = 1; id <= MAX_GAUGED_ID; id++) {
      gauges.put("log_lag_" + id, peers.lags().getOrDefault(new MemberId(id), NO_MEMBER));
    }
  }
}
