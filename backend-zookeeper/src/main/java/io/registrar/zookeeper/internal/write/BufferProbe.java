package io.registrar.zookeeper.internal.write;

import io.registrar.spi.IncompatibleException;
import io.registrar.spi.StorageException;
import io.registrar.spi.support.Deadline;
import io.registrar.zookeeper.internal.client.EnsembleClient;
import io.registrar.zookeeper.internal.client.NoAnswerException;
import java.util.List;
import org.apache.zookeeper.Op;

/**
 * Tests whether the servers accept requests of a given size. A server silently drops the connection
 * on an oversized request, which looks like a network fault. So the probe reads a nonexistent node
 * with a request of that size, and sends small requests in between to verify the network.
 */
public final class BufferProbe {
  /** A server may fail during a probe by coincidence, but not this many times in a row. */
  private static final int ATTEMPTS = 3;

  /** Any response proves connectivity, even an error. */
  private static final List<Op> SMALL_REQUEST = List.of(Op.getData("/"));

  private final EnsembleClient ensemble;

  public BufferProbe(EnsembleClient ensemble) {
    this.ensemble = ensemble;
  }

  /**
   * Returns if a server accepted a request of this many bytes.
   *
   * @throws IncompatibleException if the servers drop the connection
   * @throws NoAnswerException if the time ran out
   */
  public void requires(int bytes, Deadline deadline) throws StorageException, NoAnswerException {
    if (!accepts(bytes, deadline)) {
      throw new IncompatibleException(
          "the ZooKeeper servers of "
              + ensemble
              + " drop the connection on a request of "
              + bytes
              + " bytes: set jute.maxbuffer to that or more on every server, or "
              + ensemble.connection().spelling().of("zk_max_buffer")
              + " to their value");
    }
  }

  /**
   * Whether a server accepted a request of this many bytes.
   *
   * @throws NoAnswerException if the time ran out
   */
  boolean accepts(int bytes, Deadline deadline) throws NoAnswerException {
    List<Op> request = requestOf(bytes);
    for (int attempt = 1; attempt <= ATTEMPTS; attempt++) {
      try {
        ensemble.call(request, deadline);
        return true;
      } catch (NoAnswerException e) {
        ensemble.backOff(deadline, e);
        ensemble.callWithRetries(SMALL_REQUEST, deadline);
      }
    }
    return false;
  }

  static List<Op> requestOf(int bytes) {
    int frame = WireSize.of(List.of(Op.getData("/")));
    return List.of(Op.getData("/" + "-".repeat(Math.max(1, bytes - frame))));
  }
}
