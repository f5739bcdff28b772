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
 * The clock of the ensemble's leader, which dates every change. It is read off a node that is made
 * for it, and gone before anyone can see it.
 */
final class EnsembleClock {
  private final EnsembleClient ensemble;
  private final Layout layout;

  EnsembleClock(EnsembleClient ensemble, Layout layout) {
    this.ensemble = ensemble;
    this.layout = layout;
  }

  /** Empty if we may make no such node. */
  Optional<Instant> read(Deadline deadline) throws NoAnswerException {
    String node = layout.election() + "/clock-" + UUID.randomUUID();
    List<Op> request =
        List.of(
            Op.create(
                node, new byte[0], ensemble.connection().access().list(), CreateMode.EPHEMERAL),
            Op.setData(node, new byte[0], 0),
            Op.delete(node, 1));
    return ensemble.ask(request, deadline).results().stream()
        .filter(OpResult.SetDataResult.class::isInstance)
        .map(result -> ((OpResult.SetDataResult) result).getStat().getMtime())
        .map(Instant::ofEpochMilli)
        .findFirst();
  }

  /** Whether it is this machine's own, for no server runs elsewhere. */
  boolean isHere() {
    return Arrays.stream(ensemble.connection().address().servers().split(","))
        .allMatch(server -> server.matches("(localhost|127[.][0-9.]+|\\[::1\\])(:\\d+)?"));
  }
}
