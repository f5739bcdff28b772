package io.registrar.log.internal.runtime.monitor;

import static java.util.stream.Collectors.joining;

import io.registrar.internal.base.backend.LostDiskWords;
import io.registrar.log.internal.consensus.step.VoterDisks.Loss;
import io.registrar.log.paxos.MemberId;
import java.util.List;
import java.util.function.UnaryOperator;

/**
 * Tells an operator what to do about lost disks. The text does not name the member that speaks, so
 * that {@code registrar status} prints it once for all that agree.
 */
final class LossAdvice {
  /** A bare mount point looks like a new disk, and the old log would return at the next boot. */
  private static final String MOUNTS =
      "First check that each volume is mounted; if one is not, stop its master, mount it, and"
          + " start the master again. A mistyped work directory looks the same.";

  private LossAdvice() {}

  static String of(Loss loss, UnaryOperator<String> spelling) {
    return switch (loss.finding()) {
      case MAJORITY_LOST ->
          LostDiskWords.ADVICE
              + "the log's majority is lost. "
              + count(loss)
              + " If the disks are gone, bring"
              + waysOut(loss);
      case VOTERS_UNHEARD ->
          LostDiskWords.ADVICE
              + "start or reconnect "
              + members(loss.toAsk())
              + ", which may know of a later change of members. "
              + count(loss)
              + " Only if no further member can be started, bring"
              + waysOut(loss);
      case UNCONFIRMED ->
          LostDiskWords.UNCONFIRMED
              + "ask "
              + members(loss.toAsk())
              + " with 'registrar status', since a member without a vote cannot be sure. "
              + count(loss)
              + " Only if that is confirmed, bring"
              + waysOut(loss);
      case STRANGERS_UNHEARD ->
          LostDiskWords.DOUBT
              + "start or reconnect "
              + members(loss.toAsk())
              + ", which "
              + spelling.apply("log_members")
              + " lists and the membership does not. "
              + count(loss)
              + " If a listed member is gone for good, restart the masters without it in that"
              + " list, and they will say what to do";
      case EVERY_LOG_LOST ->
          LostDiskWords.ADVICE
              + "there was a log, but none of "
              + members(loss.voters())
              + " has it now. "
              + MOUNTS
              + " If the disks are gone, bring an old disk back if you can, or else restore a"
              + " backup, as"
              + " \"Every log is lost\" in docs/disasters.md describes";
    };
  }

  /** Some member has a log, or the finding would be another. It need not be a voter. */
  private static String waysOut(Loss loss) {
    return " an old disk back if you can, or else "
        + (loss.renewed().equals(loss.voters())
            ? "keep the records of a member without a vote, such as a learner: follow \"Every"
                + " voter is lost\""
            : "follow \"A lost majority\"")
        + " in docs/disasters.md. Members that were put back from snapshots may have led since, so keep"
        + " the masters' copies before you stop them";
  }

  private static String count(Loss loss) {
    return "A leader needs "
        + (loss.voters().size() / 2 + 1)
        + " of "
        + members(loss.voters())
        + ", but "
        + withoutVote(loss.renewed());
  }

  static String withoutVote(List<MemberId> renewed) {
    return members(renewed)
        + " cannot vote, after starting on a new, emptied, damaged or rolled-back disk. "
        + MOUNTS;
  }

  private static String members(List<MemberId> ids) {
    return (ids.size() == 1 ? "member " : "members ")
        + ids.stream().map(id -> String.valueOf(id.value())).collect(joining(", "));
  }
}
