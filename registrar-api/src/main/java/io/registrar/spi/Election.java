package io.registrar.spi;

import java.time.Duration;
import java.util.Optional;

/**
 * Elects one leader among candidates by a lease (rule 8). It decides who tries to lead; safety
 * never rests on it, for fencing does that. All methods may be called by any thread.
 */
public interface Election {
  /**
   * Waits until this candidate is the leader.
   *
   * @param timeout how long to wait, more than zero
   * @return the leadership, or empty if the time ran out while another led
   * @throws UnavailableException if the election could not be reached; the candidate does not lead
   * @throws ClosedException if the storage was closed
   */
  Optional<Leadership> campaign(Candidate candidate, Duration timeout) throws StorageException;

  /**
   * Says that this process has a candidate, which may campaign only later. For elections that show
   * operators who stands by. Does not block, and has no effect on who is elected.
   */
  default void announce(Candidate candidate) {}

  /**
   * Who leads now, as far as this process can tell; empty if nobody holds an unexpired lease.
   *
   * @param timeout within which the call ends, more than zero
   * @throws UnavailableException if the election could not be reached in time
   */
  Optional<Candidate> leader(Duration timeout) throws StorageException;

  /**
   * Has all other candidates leave the next election to one of them, for some seconds. For the one
   * that leads, which gives its lease back right after this; if the successor does not come, any
   * other leads. Does not block.
   *
   * @param candidate its address, or what else this election knows it by, as its message says
   * @return its address
   * @throws NotSupportedException if this election cannot prefer anybody
   * @throws UnavailableException if no such candidate is known to stand by
   */
  default String nameSuccessor(String candidate) throws StorageException {
    throw new NotSupportedException(
        "this storage's election prefers nobody: who comes first is elected");
  }
}
