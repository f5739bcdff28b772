package io.registrar.zookeeper.internal.read;

import io.registrar.spi.StorageException;
import io.registrar.spi.support.Deadline;
import io.registrar.zookeeper.internal.client.EnsembleClient;
import io.registrar.zookeeper.internal.client.MultiResponse;
import io.registrar.zookeeper.internal.client.NoAnswerException;
import io.registrar.zookeeper.internal.client.ZooKeeperFailures;
import io.registrar.zookeeper.internal.node.FenceAndHead;
import io.registrar.zookeeper.internal.node.FenceNode;
import io.registrar.zookeeper.internal.node.HeadNode;
import io.registrar.zookeeper.internal.node.Layout;
import java.util.List;
import java.util.Optional;
import org.apache.zookeeper.KeeperException.Code;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.OpResult;
import org.apache.zookeeper.data.Stat;

/** Reads the fence and head nodes, and checks with the quorum that they are current. */
public final class HeadReader {
  /** How many operations {@link #reads} has. */
  static final int READS = 2;

  private final EnsembleClient ensemble;
  private final Layout layout;
  private final ZooKeeperFailures failures;

  public HeadReader(EnsembleClient ensemble, Layout layout) {
    this.ensemble = ensemble;
    this.layout = layout;
    this.failures = new ZooKeeperFailures(ensemble);
  }

  /** The operations that read the position; they go last in a request. */
  List<Op> reads() {
    return List.of(Op.getData(layout.fence()), Op.getData(layout.head()));
  }

  /** Decodes the position from a response, starting at an index. */
  public FenceAndHead in(MultiResponse multiResponse, int index) throws StorageException {
    OpResult.GetDataResult fence = required(multiResponse, index, layout.fence());
    OpResult.GetDataResult head = required(multiResponse, index + 1, layout.head());
    return new FenceAndHead(
        FenceNode.decode(layout.fence(), fence.getData()),
        fence.getStat().getVersion(),
        HeadNode.decode(layout.head(), head.getData()),
        head.getStat().getVersion(),
        Math.max(fence.getStat().getMzxid(), head.getStat().getMzxid()));
  }

  private OpResult.GetDataResult required(MultiResponse multiResponse, int index, String path)
      throws StorageException {
    Optional<OpResult.GetDataResult> read = multiResponse.data(index);
    if (read.isEmpty()) {
      throw failures.refused(
          "reading the head", path, multiResponse.error(index).orElse(Code.SYSTEMERROR));
    }
    return read.get();
  }

  /** The position as the connected server has it, which may lag behind. */
  public FenceAndHead readLocal(Deadline deadline) throws StorageException, NoAnswerException {
    return in(ensemble.callWithRetries(reads(), deadline), 0);
  }

  /**
   * A position that was current at some moment during the call, as confirmed by a quorum.
   * Terminates even under continuous commits.
   */
  public FenceAndHead latest(Deadline deadline) throws StorageException, NoAnswerException {
    while (true) {
      FenceAndHead seen = readLocal(deadline);
      List<Op> checks = seen.checks(layout);
      MultiResponse checked = ensemble.callWithRetries(checks, deadline);
      if (succeeded(checks, checked).isPresent()) {
        return seen;
      }
      // Even a failed check is ordered with all writes, and this ZooKeeper session has seen it, so
      // its next read is at least as recent.
      MultiResponse now = ensemble.callWithRetries(reads(), deadline);
      if (now.session() == checked.session()) {
        return in(now, 0);
      }
      if (deadline.hasPassed()) {
        throw new NoAnswerException("the connection to the ensemble was lost repeatedly", null);
      }
    }
  }

  /** Makes the connected server catch up with every write that was acknowledged before. */
  public void catchUp(Deadline deadline) throws StorageException, NoAnswerException {
    holds(List.of(Op.check(layout.fence(), -1)), deadline);
  }

  /** Whether some conditions held at some moment during the call, in the order of all writes. */
  public boolean holds(List<Op> checks, Deadline deadline)
      throws StorageException, NoAnswerException {
    return succeeded(checks, ensemble.callWithRetries(checks, deadline)).isPresent();
  }

  /**
   * Writes, once, if all conditions of the request hold.
   *
   * @return the stat of the node that the last operation wrote; empty if a condition did not hold
   */
  public Optional<Stat> write(List<Op> request, Deadline deadline)
      throws StorageException, NoAnswerException {
    return succeeded(request, ensemble.call(request, deadline))
        .map(multiResponse -> stat(multiResponse, request.size() - 1));
  }

  /** The stat of the node that an operation wrote. */
  public static Stat stat(MultiResponse multiResponse, int index) {
    return ((OpResult.SetDataResult) multiResponse.results().get(index)).getStat();
  }

  private Optional<MultiResponse> succeeded(List<Op> request, MultiResponse multiResponse)
      throws StorageException {
    Optional<MultiResponse.Failure> failure = multiResponse.failure();
    if (failure.isPresent() && failure.get().code() != Code.BADVERSION) {
      throw failures.refused(
          "checking the head", request.get(failure.get().index()).getPath(), failure.get().code());
    }
    return failure.isPresent() ? Optional.empty() : Optional.of(multiResponse);
  }
}
