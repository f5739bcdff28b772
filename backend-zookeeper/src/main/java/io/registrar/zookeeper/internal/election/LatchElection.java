package io.registrar.zookeeper.internal.election;

import io.registrar.internal.base.backend.CallGate;
import io.registrar.spi.Candidate;
import io.registrar.spi.ClosedException;
import io.registrar.spi.Election;
import io.registrar.spi.Leadership;
import io.registrar.spi.StorageException;
import io.registrar.spi.UnavailableException;
import io.registrar.spi.support.Deadline;
import io.registrar.zookeeper.internal.client.ClientLibraries;
import io.registrar.zookeeper.internal.client.EnsembleClient;
import io.registrar.zookeeper.internal.client.MultiResponse;
import io.registrar.zookeeper.internal.client.NoAnswerException;
import io.registrar.zookeeper.internal.client.ZooKeeperFailures;
import io.registrar.zookeeper.internal.node.Layout;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException.Code;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.OpResult;

/**
 * Elections by Curator's leader latch: each candidate has an ephemeral node, and the oldest leads.
 * A leader gives up as soon as its connection is lost, and at the latest when its {@link
 * SessionLease} runs out.
 */
public final class LatchElection implements Election {
  private final CallGate calls;
  private final EnsembleClient ensemble;
  private final Layout layout;
  private final ZooKeeperFailures failures;
  private final Candidacies candidacies;
  private final LastRenewal lastRenewal;

  private volatile boolean permissionChecked;

  public LatchElection(CallGate calls, EnsembleClient ensemble, Layout layout) {
    this.calls = calls;
    this.ensemble = ensemble;
    this.layout = layout;
    this.failures = new ZooKeeperFailures(ensemble);
    this.lastRenewal = new LastRenewal(ensemble, layout.election());
    this.candidacies = Candidacies.of(ensemble.curator(), layout.election(), lastRenewal);
  }

  @Override
  public Optional<Leadership> campaign(Candidate candidate, Duration timeout)
      throws StorageException {
    Deadline deadline = Deadline.after(timeout);
    ClientLibraries.requireElection();
    LatchLeadership candidacy;
    try (CallGate.Call call = calls.enter()) {
      ensemble.requireLogin();
      requireElectionPermission(deadline);
      candidacy =
          new LatchLeadership(
              ensemble, layout.election(), encode(candidate), lastRenewal, candidacies::remove);
      candidacies.add(candidacy);
      candidacy.start();
    }
    // The wait is not registered as an open call: close() cancels it instead of waiting.
    boolean won = candidacy.awaitElection(deadline);
    if (won) {
      return Optional.of(candidacy);
    }
    candidacy.resign();
    try (CallGate.Call call = calls.enter()) {
      if (candidacy.wasForbidden()) {
        throw failures.refused("renewing the lease", layout.election(), Code.NOAUTH);
      }
      if (Thread.currentThread().isInterrupted()
          || !ensemble.curator().getZookeeperClient().isConnected()) {
        throw new UnavailableException(
            "the election below "
                + layout.election()
                + " in "
                + ensemble
                + " could not be reached within "
                + deadline
                + ", or the wait was interrupted"
                + ensemble.findings());
      }
      return Optional.empty();
    }
  }

  /**
   * Checks that we may create ephemeral nodes under the election node; otherwise Curator would
   * silently retry forever. The trial node is deleted in the same transaction, so it is never
   * visible.
   */
  private void requireElectionPermission(Deadline deadline) throws StorageException {
    if (permissionChecked) {
      return;
    }
    String trial = layout.election() + "/trial-" + UUID.randomUUID();
    List<Op> request =
        List.of(
            Op.create(
                trial, new byte[0], ensemble.connection().access().list(), CreateMode.EPHEMERAL),
            Op.delete(trial, 0));
    try {
      Optional<MultiResponse.Failure> failure = ensemble.call(request, deadline).failure();
      if (failure.isPresent()) {
        throw failures.refused("joining the election", layout.election(), failure.get().code());
      }
    } catch (NoAnswerException e) {
      throw failures.unanswered("joining the election", deadline, e);
    }
    permissionChecked = true;
  }

  @Override
  public Optional<Candidate> leader(Duration timeout) throws StorageException {
    Deadline deadline = Deadline.after(timeout);
    try (CallGate.Call call = calls.enter()) {
      while (true) {
        Optional<String> oldest = oldest(deadline);
        if (oldest.isEmpty()) {
          return Optional.empty();
        }
        MultiResponse multiResponse =
            ensemble.callWithRetries(List.of(Op.getData(oldest.get())), deadline);
        Optional<OpResult.GetDataResult> data = multiResponse.data(0);
        if (data.isPresent()) {
          return Optional.of(decode(data.get().getData()));
        }
        requireGone(multiResponse, oldest.get());
      }
    } catch (NoAnswerException e) {
      throw failures.unanswered("looking up the leader", deadline, e);
    }
  }

  @Override
  public Optional<String> identify(Leadership own) {
    return own instanceof LatchLeadership won
        ? Optional.of(won.node(ensemble).name())
        : Optional.empty();
  }

  @Override
  public void renew(Leadership own) {
    if (own instanceof LatchLeadership won && !won.hasEnded()) {
      won.node(ensemble).renew();
    }
  }

  /** The next candidate's latch watches the node, so nobody needs waking. */
  @Override
  public boolean depose(String identity, Duration notice, Duration timeout)
      throws StorageException {
    String tried = "deposing the leader";
    Deadline deadline = Deadline.after(timeout);
    try (CallGate.Call call = calls.enter()) {
      // A server that lags may lack the node. A write through it, which changes nothing, catches
      // up.
      ensemble.callWithRetries(List.of(Op.check(layout.election(), -1)), deadline);
      MultiResponse parent =
          ensemble.callWithRetries(
              List.of(Op.getData(layout.election()), Op.getChildren(layout.election())), deadline);
      Optional<MultiResponse.Failure> failure = parent.failure();
      if (failure.isEmpty()) {
        if (!((OpResult.GetChildrenResult) parent.results().get(1))
            .getChildren()
            .contains(identity)) {
          return true;
        }
        int version = parent.data(0).orElseThrow().getStat().getVersion();
        TimeUnit.NANOSECONDS.sleep(deadline.atMost(notice).leftNanos());
        String node = layout.election() + "/" + identity;
        failure = ensemble.call(LeaderNode.deletion(node, version), deadline).failure();
      }
      Code result = failure.map(MultiResponse.Failure::code).orElse(Code.OK);
      if (result != Code.OK && result != Code.NONODE && result != Code.BADVERSION) {
        throw failures.refused(tried, layout.election(), result);
      }
      return result != Code.BADVERSION;
    } catch (NoAnswerException e) {
      throw failures.unanswered(tried, deadline, e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new UnavailableException("interrupted before " + tried + " in " + ensemble, e);
    }
  }

  private Optional<String> oldest(Deadline deadline) throws StorageException, NoAnswerException {
    MultiResponse multiResponse =
        ensemble.callWithRetries(List.of(Op.getChildren(layout.election())), deadline);
    Optional<Code> error = multiResponse.error(0);
    if (error.isPresent()) {
      throw failures.refused("looking up the leader", layout.election(), error.get());
    }
    return ((OpResult.GetChildrenResult) multiResponse.results().get(0))
        .getChildren().stream()
            .min(Comparator.comparing(LatchElection::sequence))
            .map(child -> layout.election() + "/" + child);
  }

  private void requireGone(MultiResponse multiResponse, String path) throws StorageException {
    Code error = multiResponse.error(0).orElse(Code.SYSTEMERROR);
    if (error != Code.NONODE) {
      throw failures.refused("looking up the leader", path, error);
    }
  }

  @Override
  public void failIfReopeningIsDue() throws ClosedException {
    ensemble.requireLogin();
  }

  /** Ends all candidacies and leaderships. */
  public void close() {
    candidacies.running().forEach(LatchLeadership::resign);
  }

  /** ZooKeeper ends the name of a sequential node with ten digits. */
  private static String sequence(String child) {
    return child.substring(Math.max(0, child.length() - 10));
  }

  private static String encode(Candidate candidate) {
    return candidate.id().length() + ":" + candidate.id() + candidate.address();
  }

  private Candidate decode(byte[] data) throws StorageException {
    String text = new String(data, java.nio.charset.StandardCharsets.UTF_8);
    try {
      int colon = text.indexOf(':');
      int end = colon + 1 + Integer.parseInt(text.substring(0, Math.max(0, colon)));
      return new Candidate(text.substring(colon + 1, end), text.substring(end));
    } catch (IllegalArgumentException | StringIndexOutOfBoundsException e) {
      throw new io.registrar.spi.IncompatibleException(
          "a node below " + layout.election() + " is not a valid candidate: '" + text + "'", e);
    }
  }
}
