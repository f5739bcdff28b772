package io.registrar.internal.elector.term;

import io.registrar.Progress;
import io.registrar.RegistrarException;
import io.registrar.RegistrarOptions;
import io.registrar.RegistryMove;
import io.registrar.internal.elector.storage.CurrentStorage;
import io.registrar.internal.elector.storage.OpenStorage;
import io.registrar.leader.StorageSource;
import io.registrar.spi.Candidate;
import io.registrar.spi.StorageException;
import io.registrar.spi.Succession;
import io.registrar.spi.UnavailableException;
import java.util.Optional;

/**
 * An elector's term, if it has one, and every request from outside that ends it. {@link Term} has
 * the events that end it by themselves. Thread-safe; only {@link #awaitHolds} and {@link #move}
 * block.
 */
public final class CurrentTerm {
  /** It stays here while it ends; empty between terms. Only the elector's thread writes it. */
  private volatile Optional<Term> term = Optional.empty();

  public void set(Optional<Term> now) {
    term = now;
  }

  /** Whether there is a term that has not released everything yet. */
  public boolean exists() {
    return term.isPresent();
  }

  /** The term, until it is told to end. */
  public Optional<Term> running() {
    return term.filter(now -> !now.isOver());
  }

  /** Ends the term for a successor, once its holds are released. */
  public void handOver() {
    leaveToOthers(EndReason.HANDED_OVER);
  }

  /** As {@link #handOver}, but the elector may end afterwards. */
  public void resign() {
    leaveToOthers(EndReason.RESIGNED);
  }

  private void leaveToOthers(EndReason how) {
    term.filter(Term::canBeHandedOver).ifPresent(now -> now.endWhenReleased(how));
  }

  /** Ends the term with its elector, once its holds are released. */
  public void standDown() {
    term.ifPresent(now -> now.endWhenReleased(EndReason.CLOSED));
  }

  /** Moves the term's registry, which ends the term. Blocks until it has moved. */
  public RegistryMove.Moved move(
      CurrentStorage from,
      Candidate self,
      StorageSource target,
      RegistryMove.Place place,
      Progress progress)
      throws StorageException, RegistrarException, InterruptedException {
    Term now = running().orElseThrow(() -> new UnavailableException("this master does not lead"));
    now.registrar().requireMayMove();
    RegistrarOptions there = from.placement().options().movedTo(place.backend());
    OpenStorage opened = OpenStorage.openTarget(target, there);
    return new PendingMove(target, opened).run(now, self, opened.moveHere(place, progress));
  }

  /** Lets an election end the term when another master would lead better. */
  public void offerTo(Succession succession) {
    succession.handOverWith(
        first -> term.ifPresent(now -> now.endAfter(first, EndReason.SLOW_DISK)));
    succession.leaveLeadWith(
        first -> term.ifPresent(now -> now.endAfter(first, EndReason.ANOTHER_DIRECTORY)));
  }

  public void endIfBeyondLimit() {
    term.ifPresent(Term::endIfBeyondLimit);
  }

  public void markEnding() {
    term.ifPresent(now -> now.ending.markEnding());
  }

  public void awaitHolds(Shutdown shutdown) {
    term.ifPresent(now -> shutdown.awaitHolds(now.ending));
  }

  /** Throws on a thread for which the term's registrar waits. */
  public void requireMayAwaitEnd() {
    term.ifPresent(now -> now.registrar().requireMayAwaitEnd());
  }

  public boolean isCalledByListener() {
    return term.filter(Term::isCalledByListener).isPresent();
  }
}
