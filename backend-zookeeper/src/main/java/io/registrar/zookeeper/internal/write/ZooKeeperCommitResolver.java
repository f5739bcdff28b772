package io.registrar.zookeeper.internal.write;

import io.registrar.internal.base.backend.DamageAdvice;
import io.registrar.spi.DamagedException;
import io.registrar.spi.StorageException;
import io.registrar.spi.support.Deadline;
import io.registrar.zookeeper.internal.client.EnsembleClient;
import io.registrar.zookeeper.internal.client.NoAnswerException;
import io.registrar.zookeeper.internal.node.FenceAndHead;
import io.registrar.zookeeper.internal.node.FenceNode;
import io.registrar.zookeeper.internal.node.HeadNode;
import io.registrar.zookeeper.internal.node.Layout;
import io.registrar.zookeeper.internal.read.CommitJournal;
import io.registrar.zookeeper.internal.read.HeadReader;
import java.util.Optional;
import org.apache.zookeeper.data.Stat;

/**
 * Resolves a commit whose reply was lost (rule 5.2).
 *
 * <p>It rewrites the old head under the commit's own condition. If that succeeds, the commit can
 * never take effect, however late it arrives. If it fails, the cause is the commit itself, an
 * earlier resolution attempt whose reply was also lost, or a takeover.
 */
final class ZooKeeperCommitResolver {
  /** The commit's outcome. */
  sealed interface Verdict {
    /** It took effect; carries the current position. */
    record TookEffect(FenceAndHead now) implements Verdict {}

    /** It had no effect and never will; carries the current position. */
    record NoEffect(FenceAndHead now) implements Verdict {}

    /** It had no effect and never will, because another session has taken over. */
    record Fenced(FenceNode by) implements Verdict {}
  }

  private final EnsembleClient ensemble;
  private final Layout layout;
  private final HeadReader nodes;

  ZooKeeperCommitResolver(EnsembleClient ensemble, Layout layout, HeadReader nodes) {
    this.ensemble = ensemble;
    this.layout = layout;
    this.nodes = nodes;
  }

  /**
   * @param from the position that the commit expects
   * @param next the head that it writes
   * @throws NoAnswerException if the outcome could not be determined in time
   */
  Verdict of(FenceAndHead from, HeadNode next, Deadline deadline)
      throws StorageException, NoAnswerException {
    while (true) {
      try {
        Optional<Stat> barrier = nodes.write(from.replaceHead(layout, from.head()), deadline);
        if (barrier.isPresent()) {
          Stat stat = barrier.get();
          return new Verdict.NoEffect(
              from.withHead(from.head(), stat.getVersion(), stat.getMzxid()));
        }
        return moved(from, next, nodes.latest(deadline), deadline);
      } catch (NoAnswerException e) {
        ensemble.backOff(deadline, e);
      }
    }
  }

  private Verdict moved(FenceAndHead from, HeadNode next, FenceAndHead now, Deadline deadline)
      throws StorageException, NoAnswerException {
    if (now.epoch() > from.epoch()) {
      return overtaken(next, now, deadline);
    }
    if (now.fence().equals(from.fence()) && now.head().equals(next)) {
      return new Verdict.TookEffect(now);
    }
    if (now.fence().equals(from.fence()) && now.head().equals(from.head())) {
      return new Verdict.NoEffect(now);
    }
    throw foreign(layout, from, now);
  }

  /** The commit may have preceded the takeover; the epoch that wrote its version decides. */
  private Verdict overtaken(HeadNode next, FenceAndHead now, Deadline deadline)
      throws StorageException, NoAnswerException {
    if (now.version() < next.version()) {
      return new Verdict.Fenced(now.fence());
    }
    long author = now.head().epoch();
    if (now.version() > next.version()) {
      author = new CommitJournal(ensemble, layout).author(next.version(), now, deadline);
    }
    return author == next.epoch() ? new Verdict.TookEffect(now) : new Verdict.Fenced(now.fence());
  }

  /** A position that neither the session nor a takeover can have written. */
  static DamagedException foreign(Layout layout, FenceAndHead expected, FenceAndHead found) {
    return new DamagedException(
        DamageAdvice.restart(
            "the ZooKeeper nodes "
                + layout.fence()
                + " and "
                + layout.head()
                + " are at epoch "
                + found.epoch()
                + " and version "
                + found.version()
                + ", where this session left epoch "
                + expected.epoch()
                + " and version "
                + expected.version()
                + ": something other than a registrar wrote them, or the ensemble was rolled back"));
  }
}
