package io.registrar.spi;

import java.time.Duration;
import java.util.Optional;

/**
 * [For backend authors] Elects one leader among candidates by a lease (rule 8). It decides who
 * tries to lead; safety depends only on fencing. All methods may be called by any thread.
 */
public interface Election {
  /**
   * Waits until this candidate is the leader.
   *
   * @param timeout how long to wait, more than zero
   * @return the leadership, or empty if the time ran out while another led or none was elected
   * @throws UnavailableException if the election could not be reached; the candidate does not lead
   * @throws ClosedException if the storage was closed, or has failed and must be reopened
   */
  Optional<Leadership> campaign(Candidate candidate, Duration timeout) throws StorageException;

  /**
   * Announces this process's candidate before it campaigns, for elections that show standbys to
   * operators. Its address is the one for operators, which may differ from that of its campaigns.
   * Does not block, and has no effect on who is elected.
   */
  default void announce(Candidate candidate) {}

  /**
   * The current leader as seen by this process; empty if nobody holds an unexpired lease.
   *
   * @param timeout the call's time limit, more than zero
   * @throws UnavailableException if the election could not be reached in time
   */
  Optional<Candidate> leader(Duration timeout) throws StorageException;

  /**
   * Makes the other candidates yield the next election to the given one for a few seconds. The
   * leader calls this just before it resigns. If the successor does not campaign, any other
   * candidate can win. Does not block.
   *
   * @param candidate the successor's address, or another identifier that this election accepts; its
   *     error message says which
   * @return the successor's address
   * @throws NotSupportedException if this election cannot prefer a candidate
   * @throws UnavailableException if no such standby is known
   */
  default String nameSuccessor(String candidate) throws StorageException {
    throw new NotSupportedException(
        "this storage's election cannot prefer a successor: the first candidate wins");
  }

  /**
   * Names a leadership, so that another process can {@link #depose} it (rule 8.3). An election
   * overrides this method, {@link #renew} and {@code depose} together, or none of them; crash
   * detection needs all three. Does not block or throw.
   *
   * @param own one that this election's {@link #campaign} has returned
   * @return 1 to 256 characters from {@code !} to {@code ~}, which no other leadership of this
   *     registry has or will have, even of the same candidate; they need not be secret. Empty if
   *     this election cannot depose
   * @since 1.1.0
   */
  default Optional<String> identify(Leadership own) {
    return Optional.empty();
  }

  /**
   * Begins at once to renew a leadership, in a way that a {@link #depose} in any process notices.
   * It may be called thirty times a second, but at most one renewal is under way at a time. Has no
   * effect if the leadership has ended. Does not block or throw.
   *
   * @param own one that has been {@linkplain #identify identified}
   * @since 1.1.0
   */
  default void renew(Leadership own) {}

  /**
   * Ends the leadership of a process that the caller takes for dead, unless it shows that it lives:
   * reads the lease, waits for the notice, and ends it by a write that fails if it was renewed
   * since that read. Never ends another leadership, however late its request arrives. Fences
   * nobody.
   *
   * <p>Any candidate can then win. A campaign that waits on this object does not sit out a pause:
   * it tries at once, or returns empty if too little of its time is left. A holder that lives after
   * all finds out by its next renewal at the latest, and until then two candidates believe that
   * they lead (rule 8.1).
   *
   * @param identity what {@link #identify} gave in the holder's process; any other text ends
   *     nothing
   * @param notice how long the holder has to renew, zero or more
   * @param timeout the call's time limit, more than the notice
   * @return true if that leadership does not hold the lease now, whoever ended it; false if the
   *     lease changed during the notice, and was left alone
   * @throws NotSupportedException if this election cannot depose
   * @throws UnavailableException if the election could not be reached in time, or the wait was
   *     interrupted; the leadership may or may not be ended
   * @throws ClosedException if the storage was closed
   * @since 1.1.0
   */
  default boolean depose(String identity, Duration notice, Duration timeout)
      throws StorageException {
    throw new NotSupportedException(
        "this storage's election cannot end another process's leadership: its lease must expire");
  }

  /**
   * Tells a master that does not campaign what a campaign would, if {@link #leader} takes that
   * failure for an outage. Does not block.
   *
   * @throws ClosedException if the storage must be reopened
   * @since 2.0.0
   */
  default void failIfReopeningIsDue() throws ClosedException {}

  /**
   * The hints of the replicated log's candidates, which a wrapper should pass on.
   *
   * @hidden
   */
  default Optional<Succession> succession() {
    return this instanceof Succession own ? Optional.of(own) : Optional.empty();
  }
}
