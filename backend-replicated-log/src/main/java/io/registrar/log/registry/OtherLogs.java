package io.registrar.log.registry;

import io.registrar.log.internal.port.LogMember;
import io.registrar.log.internal.port.Peers;
import io.registrar.log.paxos.EnsembleId;
import io.registrar.log.paxos.LogBase;
import io.registrar.log.paxos.MemberId;
import java.util.List;
import java.util.stream.Stream;

/** Warns of the members that run with another log than this one. */
record OtherLogs(LogMember log, RegistryStateMachine stateMachine) {
  /**
   * A member without a quorum has no copy for its master to report, so the warning has the figures.
   * The advice stands apart, so that {@code registrar status} prints it once for all masters.
   */
  Stream<String> warnings() {
    List<String> met =
        log.status().base().stream()
            .map(LogBase::ensemble)
            .flatMap(own -> log.peers().ofOtherLogs(own).stream().map(id -> otherLog(id, own)))
            .toList();
    return met.isEmpty()
        ? Stream.empty()
        : Stream.concat(met.stream(), Stream.of(Peers.OTHER_LOG_ADVICE));
  }

  private String otherLog(MemberId other, EnsembleId own) {
    return "member "
        + other.value()
        + " runs with another log than member "
        + log.status().member().id().value()
        + ", which has "
        + stateMachine.contents()
        + ", in the log "
        + own;
  }
}
