package io.registrar.zookeeper.internal.write;

import io.registrar.internal.base.backend.CallGate;
import io.registrar.spi.Batch;
import io.registrar.spi.CommitUnknownException;
import io.registrar.spi.FencedException;
import io.registrar.spi.Limits;
import io.registrar.spi.Snapshot;
import io.registrar.spi.StorageException;
import io.registrar.spi.StorageSession;
import io.registrar.spi.UnavailableException;
import io.registrar.spi.support.Deadline;
import io.registrar.spi.support.SessionState;
import io.registrar.spi.support.Uninterruptibly;
import io.registrar.zookeeper.internal.client.EnsembleClient;
import io.registrar.zookeeper.internal.client.MultiResponse;
import io.registrar.zookeeper.internal.client.NoAnswerException;
import io.registrar.zookeeper.internal.client.ZooKeeperFailures;
import io.registrar.zookeeper.internal.node.FenceAndHead;
import io.registrar.zookeeper.internal.node.FenceNode;
import io.registrar.zookeeper.internal.node.Layout;
import io.registrar.zookeeper.internal.read.HeadReader;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.locks.ReentrantLock;
import org.apache.zookeeper.KeeperException.Code;
import org.apache.zookeeper.data.Stat;

/**
 * Commits one request at a time, each on the condition that the head is as this session left it.
 */
public final class ZooKeeperSession implements StorageSession {
  private static final Duration CLOSE_TIMEOUT = Duration.ofSeconds(10);

  /** The rest of the time is kept for resolving a lost reply (rule 5.2). */
  private static final int REQUEST_PERCENT = 50;

  /** Every server accepts requests up to this size. */
  private static final int SMALL_REQUEST_BYTES = 64 << 10;

  private final CallGate calls;
  private final EnsembleClient ensemble;
  private final Layout layout;
  private final HeadReader nodes;
  private final ZooKeeperFailures failures;
  private final Limits limits;
  private final ServerBuffers buffers;
  private final long floorVersion;
  private final KnownNodes known;
  private final FencedSnapshot snapshot;
  private final ReentrantLock callLock = new ReentrantLock();
  private final SessionState state;
  private FenceAndHead position;

  public ZooKeeperSession(
      CallGate calls,
      EnsembleClient ensemble,
      Layout layout,
      MessageBudget budget,
      FenceAndHead fence,
      long floorVersion,
      KnownNodes known,
      FencedSnapshot snapshot) {
    this.calls = calls;
    this.ensemble = ensemble;
    this.layout = layout;
    this.nodes = new HeadReader(ensemble, layout);
    this.failures = new ZooKeeperFailures(ensemble);
    this.limits = budget.limits();
    this.buffers = new ServerBuffers(ensemble.connection(), budget);
    this.floorVersion = floorVersion;
    this.known = known;
    this.snapshot = snapshot;
    this.state = new SessionState(fence.epoch(), snapshot::isOver);
    this.position = fence;
  }

  @Override
  public long epoch() {
    return position.epoch();
  }

  @Override
  public Snapshot snapshot() {
    return snapshot;
  }

  @Override
  public long commit(Batch batch, Duration timeout) throws StorageException {
    Deadline deadline = Deadline.after(timeout);
    callLock.lock();
    try (CallGate.Call call = calls.enter()) {
      return state.commit(() -> commit(batch, deadline));
    } finally {
      callLock.unlock();
    }
  }

  /**
   * Sends the batch. Retries once the previous attempt can no longer take effect, as long as enough
   * time remains to resolve another lost reply.
   */
  private long commit(Batch batch, Deadline deadline) throws StorageException {
    limits.check(batch);
    if (!ensemble.awaitConnected(deadline.share(REQUEST_PERCENT))) {
      throw new UnavailableException(
          "nothing of the commit was sent within " + deadline + ": no connection to " + ensemble);
    }
    try {
      known.prepare(ensemble, batch, position, deadline.share(REQUEST_PERCENT));
    } catch (NoAnswerException e) {
      throw failures.unanswered("preparing the commit, of which nothing was sent,", deadline, e);
    }
    while (true) {
      long version = Math.max(position.version(), floorVersion) + 1;
      PlannedCommit plan = known.plan(batch, position, version);
      buffers.require(plan, batch, deadline.share(REQUEST_PERCENT));
      try {
        return answered(
            plan, ensemble.call(plan.request(), deadline.share(REQUEST_PERCENT)), deadline);
      } catch (NoAnswerException lostReply) {
        if (resolve(plan, deadline, lostReply)) {
          return version;
        }
        requireSizeAccepted(plan, deadline);
        if (!deadline.leaves(ensemble.recovery())) {
          throw failures.unanswered(
              "the commit of version " + version + ", which had no effect,", deadline, lostReply);
        }
      }
    }
  }

  private long answered(PlannedCommit plan, MultiResponse multiResponse, Deadline deadline)
      throws StorageException {
    Optional<MultiResponse.Failure> failure = multiResponse.failure();
    if (failure.isPresent()) {
      throw refused(plan, failure.get(), deadline);
    }
    Stat written = HeadReader.stat(multiResponse, plan.headAt());
    return done(plan, written.getVersion(), written.getMzxid());
  }

  private long done(PlannedCommit plan, int headZnodeVersion, long zxid) {
    position = position.withHead(plan.next(), headZnodeVersion, zxid);
    plan.effect().run();
    return plan.next().version();
  }

  private StorageException refused(
      PlannedCommit plan, MultiResponse.Failure failure, Deadline deadline)
      throws StorageException {
    if (failure.code() == Code.BADVERSION) {
      return headMoved(deadline);
    }
    return failures.refused(
        "the commit of version " + plan.next().version(),
        plan.request().get(failure.index()).getPath(),
        failure.code());
  }

  /** Determines whether an unexpected head means fencing or damage. */
  private StorageException headMoved(Deadline deadline) throws StorageException {
    try {
      FenceAndHead now = nodes.latest(deadline);
      return now.epoch() > epoch()
          ? fencedBy(now.fence())
          : ZooKeeperCommitResolver.foreign(layout, position, now);
    } catch (NoAnswerException e) {
      return failures.unanswered("checking which session changed the head", deadline, e);
    }
  }

  private FencedException fencedBy(FenceNode other) {
    return new FencedException(
        "the session of epoch "
            + epoch()
            + " was fenced by epoch "
            + other.epoch()
            + " ("
            + other.owner()
            + ")");
  }

  /** Whether the commit took effect after all; if it did not, it never will. */
  private boolean resolve(PlannedCommit plan, Deadline deadline, NoAnswerException lostReply)
      throws StorageException {
    ZooKeeperCommitResolver.Verdict verdict = verdict(plan, deadline, lostReply);
    if (verdict instanceof ZooKeeperCommitResolver.Verdict.TookEffect took) {
      done(plan, took.now().headZnodeVersion(), took.now().zxid());
      return true;
    }
    if (verdict instanceof ZooKeeperCommitResolver.Verdict.Fenced fenced) {
      throw fencedBy(fenced.by());
    }
    position = ((ZooKeeperCommitResolver.Verdict.NoEffect) verdict).now();
    return false;
  }

  /** Any failure to resolve, including damage or denied permission, leaves the outcome unknown. */
  private ZooKeeperCommitResolver.Verdict verdict(
      PlannedCommit plan, Deadline deadline, NoAnswerException lostReply)
      throws CommitUnknownException {
    try {
      return new ZooKeeperCommitResolver(ensemble, layout, nodes)
          .of(position, plan.next(), deadline);
    } catch (NoAnswerException | StorageException e) {
      throw new CommitUnknownException(
          "the commit of version "
              + plan.next().version()
              + " may or may not have taken effect: "
              + lostReply.getMessage()
              + ", and within "
              + deadline
              + " the outcome could not be determined from "
              + ensemble
              + ": "
              + e.getMessage(),
          e);
    }
  }

  /** A server drops the connection without an error if a request is too large. */
  private void requireSizeAccepted(PlannedCommit plan, Deadline deadline) throws StorageException {
    int bytes = WireSize.of(plan.request());
    if (bytes <= SMALL_REQUEST_BYTES) {
      return;
    }
    try {
      new BufferProbe(ensemble).requires(bytes, deadline);
    } catch (NoAnswerException e) {
      throw failures.unanswered("the commit, which had no effect,", deadline, e);
    }
  }

  @Override
  public void confirm(Duration timeout) throws StorageException {
    Deadline deadline = Deadline.after(timeout);
    callLock.lock();
    try (CallGate.Call call = calls.enter()) {
      state.confirm(() -> requireLatest(deadline));
    } finally {
      callLock.unlock();
    }
  }

  private void requireLatest(Deadline deadline) throws StorageException {
    try {
      if (nodes.holds(position.checks(layout), deadline)) {
        return;
      }
    } catch (NoAnswerException e) {
      throw failures.unanswered("confirming epoch " + epoch(), deadline, e);
    }
    throw headMoved(deadline);
  }

  @Override
  public void close() {
    state.close();
    // Rule 6.1: a commit in flight ends first.
    if (Uninterruptibly.await(Deadline.after(CLOSE_TIMEOUT), callLock::tryLock)) {
      callLock.unlock();
    }
    snapshot.close();
  }
}
