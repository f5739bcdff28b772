package io.registrar.zookeeper.internal.client;

import java.util.List;
import java.util.Optional;
import org.apache.zookeeper.KeeperException.Code;
import org.apache.zookeeper.OpResult;

/**
 * The response to a {@code multi}. A write took effect entirely if no operation failed, and
 * otherwise not at all; a read has an independent result per operation.
 *
 * @param results one per operation
 * @param session the ZooKeeper session. Reads within a session are monotonic, because a client does
 *     not use a server that is behind what it has seen
 */
public record MultiResponse(List<OpResult> results, long session) {
  /** The operation that made a request fail. */
  public record Failure(int index, Code code) {}

  /** The first operation that failed for a reason of its own. */
  public Optional<Failure> failure() {
    for (int i = 0; i < results.size(); i++) {
      Optional<Code> code = error(i);
      if (code.isPresent() && code.get() != Code.RUNTIMEINCONSISTENCY) {
        return Optional.of(new Failure(i, code.get()));
      }
    }
    return Optional.empty();
  }

  /** How the operation at an index failed; empty if it did not. */
  public Optional<Code> error(int index) {
    return results.get(index) instanceof OpResult.ErrorResult failed
            && failed.getErr() != Code.OK.intValue()
        ? Optional.of(Code.get(failed.getErr()))
        : Optional.empty();
  }

  /** What a {@code getData} at an index read; empty if there is no such node. */
  public Optional<OpResult.GetDataResult> data(int index) {
    if (!(results.get(index) instanceof OpResult.GetDataResult read)) {
      return Optional.empty();
    }
    // Other clients can store null.
    return Optional.of(
        read.getData() == null ? new OpResult.GetDataResult(new byte[0], read.getStat()) : read);
  }
}
