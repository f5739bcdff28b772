package io.registrar.zookeeper;

import io.registrar.spi.support.Deadline;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.OpResult;

/**
 * The clock of the ensemble's leader, which timestamps every change. It is read from a temporary
 * node that is created and deleted in one transaction.
 */
final class EnsembleClock {
  private final EnsembleClient ensemble;
  private final Layout layout;

  EnsembleClock(EnsembleClient ensemble, Layout layout) {
    this.ensemble = ensemble;
    this.layout = layout;
  }

  /** Empty if we are not allowed to create the node. */
  Optional<Instant> read(Deadline deadline) throws NoAnswerException {
    String node = layout.election() + "/clock-" + UUID.randomUUID();
    List<Op> request =
        List.of(
            Op.create(
                node, new byte[0], ensemble.connection().access().list(), CreateMode.EPHEMERAL),
            Op.setData(node, new byte[0], 0),
            Op.delete(node, 1));
    return ensemble.call(request, deadline).results().stream()
        .filter(OpResult.SetDataResult.class::isInstance)
        .map(result -> ((OpResult.SetDataResult) result).getStat().getMtime())
        .map(Instant::ofEpochMilli)
        .findFirst();
  }

  /** Whether all servers run on this machine, and so share its clock. */
  boolean isLocal() {
    return Arrays.stream(ensemble.connection().address().servers().split(","))
        .allMatch(server -> server.matches("(localhost|127[.][0-9.]+|\\[::1\\])(:\\d+)?"));
  }
}
