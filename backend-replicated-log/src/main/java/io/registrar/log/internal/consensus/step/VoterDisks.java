package io.registrar.log.internal.consensus.step;

import io.registrar.log.paxos.MemberId;
import java.util.List;
import java.util.Optional;

/**
 * What a replica has lately heard of the voters' disks. All lists are in the order of ids.
 *
 * @param kept the voters that run on the disk that the newest membership names
 * @param renewed the voters that run only on a new disk, which has no vote
 * @param loss present once the new disks have ruled out a majority for a while
 */
public record VoterDisks(List<MemberId> kept, List<MemberId> renewed, Optional<Loss> loss) {
  /** The view of a replica that knows no membership. */
  public static final VoterDisks UNKNOWN = new VoterDisks(List.of(), List.of(), Optional.empty());

  /** How much is lost, and how sure that is. */
  public enum Finding {
    /** Too few voters have their disks, and every voter's id is heard. */
    MAJORITY_LOST,
    /** As above, unless a voter that is not heard knows a newer membership. */
    VOTERS_UNHEARD,
    /** Too few voters seem to have their disks, but one that has its disk is the better judge. */
    UNCONFIRMED,
    /** The membership may be old, since a configured member is neither in it nor heard. */
    STRANGERS_UNHEARD,
    /** Every member is heard, one of them had a log, and none has one now. */
    EVERY_LOG_LOST
  }

  /**
   * Why the members that run cannot elect a leader, however long they wait.
   *
   * @param toAsk the members that could still disprove the finding
   */
  public record Loss(
      Finding finding, List<MemberId> voters, List<MemberId> renewed, List<MemberId> toAsk) {}
}
