package io.registrar.leader.internal.term;

import io.registrar.internal.Succession;
import io.registrar.internal.commit.TopPackage;
import java.util.Optional;

/**
 * An elector's term, if it has one, and every request from outside that ends it. {@link Term} has
 * the events that end it by themselves. Thread-safe; only {@link #awaitHolds} blocks.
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
  public void handOver(TermEnd how) {
    term.filter(Term::canBeHandedOver).ifPresent(now -> now.endWhenReleased(how));
  }

  /** Ends the term with its elector, once its holds are released. */
  public void standDown() {
    term.ifPresent(now -> now.endWhenReleased(TermEnd.CLOSED));
  }

  /** Lets an election end the term when another master would lead better. */
  public void offerTo(Succession succession) {
    succession.handOverWith(first -> term.ifPresent(now -> now.endAfter(first, TermEnd.SLOW_DISK)));
    succession.leaveLeadWith(
        first -> term.ifPresent(now -> now.endAfter(first, TermEnd.ANOTHER_DIRECTORY)));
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
    term.ifPresent(now -> TopPackage.access().behind(now.registrar()).requireMayAwaitEnd());
  }

  public boolean isCalledByListener() {
    return term.filter(Term::isCalledByMaster).isPresent();
  }
}
