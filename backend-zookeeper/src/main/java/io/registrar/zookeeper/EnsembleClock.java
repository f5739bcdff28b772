package io.registrar.zookeeper;

import io.registrar.spi.support.Deadline;
import io.registrar.zookeeper.internal.client.EnsembleClient;
import io.registrar.zookeeper.internal.client.NoAnswerException;
import io.registrar.zookeeper.internal.node.Layout;
import java.io.IOException;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.OpResult;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The clock of the ensemble's leader, which timestamps every change. It is read from a temporary
 * node that is created and deleted in one transaction.
 */
final class EnsembleClock {
  private static final Logger LOG = LoggerFactory.getLogger(EnsembleClock.class);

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
        .allMatch(EnsembleClock::isLocal);
  }

  /** A name that cannot be resolved now is not known to be this machine's. */
  static boolean isLocal(String server) {
    try {
      InetAddress host = InetAddress.getByName(server.replaceFirst(":\\d+$", ""));
      return host.isLoopbackAddress() || NetworkInterface.getByInetAddress(host) != null;
    } catch (IOException e) {
      LOG.debug("cannot tell whether {} is on this machine", server, e);
      return false;
    }
  }
}
