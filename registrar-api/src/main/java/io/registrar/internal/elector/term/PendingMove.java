package io.registrar.internal.elector.term;

import io.registrar.RegistrarException;
import io.registrar.RegistryMove;
import io.registrar.internal.elector.storage.CurrentStorage;
import io.registrar.internal.elector.storage.OpenStorage;
import io.registrar.leader.StorageSource;
import io.registrar.spi.Candidate;
import io.registrar.spi.Election;
import io.registrar.spi.Leadership;
import io.registrar.spi.StorageException;
import io.registrar.spi.UnavailableException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * A move after which this master leads the target. The caller's thread copies the registry; the
 * elector's thread then switches to the target, which stays open throughout.
 */
public final class PendingMove {
  private static final Duration ELECTION_TIMEOUT = Duration.ofSeconds(10);

  /** With the timeout above, it outlasts the longest session that ZooKeeper grants by default. */
  private static final Duration LAST_LEASE = Duration.ofSeconds(40);

  private final StorageSource source;
  private final OpenStorage target;
  private final CompletableFuture<Boolean> succeeded = new CompletableFuture<>();

  /**
   * Completes with the storage to close after a successful move: the former one if the elector has
   * switched over, or else the target.
   */
  private final CompletableFuture<OpenStorage> unused = new CompletableFuture<>();

  PendingMove(StorageSource source, OpenStorage target) {
    this.source = source;
    this.target = target;
  }

  /** Moves the term's registry, and then closes whichever storage the elector does not use. */
  RegistryMove.Moved run(Term term, Candidate self, RegistryMove move)
      throws StorageException, RegistrarException, InterruptedException {
    boolean moved = false;
    try {
      term.begin(this);
      tryElection(self);
      RegistryMove.Moved result = move.run(term.registrar());
      moved = true;
      return result;
    } finally {
      succeeded.complete(moved);
      if (moved) {
        unused.join().closeAfterMove();
      } else {
        target.close();
      }
    }
  }

  /** Tries the target's election first, so that it fails or starts while the source serves. */
  private void tryElection(Candidate self) throws StorageException {
    if (target.election().isPresent()) {
      win(target.election().get(), self)
          .orElseThrow(
              () ->
                  new UnavailableException(
                      "this master cannot win the target's election; first check the"
                          + " target's settings and registry name, since another cluster may"
                          + " use it. If they are right, stop any master that leads there."
                          + " If it is a log that the registry has once left, move that log's directory aside on every master."
                          + " If it is a ZooKeeper whose last leader crashed, clear that lease as in docs/zookeeper.md"))
          .resign();
    }
  }

  /**
   * Campaigns on the target. If that fails although nobody else leads, the election may be waiting
   * for the lease of a crashed leader to expire, so a second campaign outlasts that lease. A
   * storage with members, such as the replicated log, gets no second campaign: if nobody wins
   * there, it lacks its quorum, which a longer wait does not mend.
   */
  private Optional<Leadership> win(Election election, Candidate self) throws StorageException {
    Optional<Leadership> won = election.campaign(self, ELECTION_TIMEOUT);
    if (won.isEmpty()
        && target.members().isEmpty()
        && election.leader(ELECTION_TIMEOUT).orElse(self).equals(self)) {
      return election.campaign(self, LAST_LEASE);
    }
    return won;
  }

  /** Completes with whether the registry is active on the target. */
  CompletableFuture<Boolean> succeeded() {
    return succeeded;
  }

  /** Makes the target the elector's storage, and returns the source that reopens it. */
  public StorageSource switchOver(CurrentStorage storage) {
    unused.complete(storage.use(source, target).orElse(target));
    return source;
  }

  /** Releases the target, unless the elector has switched to it. */
  public void release() {
    unused.complete(target);
  }
}
