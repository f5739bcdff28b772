package io.registrar.zookeeper;

import io.registrar.spi.IncompatibleException;
import io.registrar.spi.StorageException;
import io.registrar.spi.support.Deadline;
import java.util.List;
import org.apache.zookeeper.Op;

/**
 * Finds out whether the servers take requests of a given size. One that does not ends the
 * connection without a word, which looks like a network fault; so a request of that size is sent
 * which reads a node that cannot be, and small ones between show that the network is well.
 */
final class BufferProbe {
  /** A server may also go down by chance while it is asked; not this often in a row. */
  private static final int ATTEMPTS = 3;

  /** Whatever the answer is, it is one. */
  private static final List<Op> SMALL_REQUEST = List.of(Op.getData("/"));

  private final EnsembleClient ensemble;

  BufferProbe(EnsembleClient ensemble) {
    this.ensemble = ensemble;
  }

  /**
   * Returns if a server took a request of this many bytes.
   *
   * @throws IncompatibleException if the servers end the connection over it
   * @throws NoAnswerException if the time ran out
   */
  void requires(int bytes, Deadline deadline) throws StorageException, NoAnswerException {
    if (!takes(bytes, deadline)) {
      throw new IncompatibleException(
          "the ZooKeeper servers of "
              + ensemble
              + " end the connection over a request of "
              + bytes
              + " bytes: set jute.maxbuffer to that or more on every server, or --zk_max_buffer to"
              + " what they have");
    }
  }

  /**
   * Whether a server took a request of this many bytes.
   *
   * @throws NoAnswerException if the time ran out
   */
  boolean takes(int bytes, Deadline deadline) throws NoAnswerException {
    List<Op> request = requestOf(bytes);
    for (int attempt = 1; attempt <= ATTEMPTS; attempt++) {
      try {
        ensemble.ask(request, deadline);
        return true;
      } catch (NoAnswerException e) {
        ensemble.backOff(deadline, e);
        ensemble.askUntilAnswered(SMALL_REQUEST, deadline);
      }
    }
    return false;
  }

  static List<Op> requestOf(int bytes) {
    int frame = WireSize.of(List.of(Op.getData("/")));
    return List.of(Op.getData("/" + "-".repeat(Math.max(1, bytes - frame))));
  }
}
