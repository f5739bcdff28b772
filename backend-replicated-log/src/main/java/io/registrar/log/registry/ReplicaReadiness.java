package io.registrar.log.registry;

import io.registrar.internal.base.message.Causes;
import io.registrar.log.internal.port.CallResult;
import io.registrar.log.internal.port.LogMember;
import io.registrar.log.paxos.MemberId;
import io.registrar.log.paxos.Position;
import io.registrar.log.paxos.StopReason;
import io.registrar.log.replica.ReplicaStatus;
import io.registrar.spi.ClosedException;
import io.registrar.spi.DamagedException;
import io.registrar.spi.IncompatibleException;
import io.registrar.spi.OptionSpelling;
import io.registrar.spi.StorageException;
import io.registrar.spi.UnavailableException;
import io.registrar.spi.support.Deadline;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/** Describes a replica's status, and waits until it is ready to serve. */
final class ReplicaReadiness {
  private static final String MOUNT = ". If it should have a log, check that its volume is mounted";
  private static final String INIT =
      ". Only for a new cluster on several hosts: stop the member with the lowest id, run"
          + " 'registrar log init' there, and start it again";

  private ReplicaReadiness() {}

  /**
   * Waits until the replica is a voter; only a voter can become coordinator.
   *
   * @param closed whether to stop waiting; call {@link LogMember#wake} after making it true
   * @throws ClosedException if {@code closed} is true
   */
  static void awaitVote(
      LogMember log, OptionSpelling spelling, BooleanSupplier closed, Deadline deadline)
      throws StorageException {
    ReplicaStatus status;
    try {
      status =
          log.awaitStatus(
              it -> it.votes() || it.hasEnded() || closed.getAsBoolean(), deadline.leftNanos());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new UnavailableException("interrupted while waiting for the log to be ready", e);
    }
    if (closed.getAsBoolean()) {
      throw new ClosedException("the storage was closed; " + describe(status, spelling));
    }
    requireActive(status, spelling);
    if (!status.votes()) {
      throw new UnavailableException(
          "this member of the log does not vote yet after waiting "
              + deadline
              + "; "
              + describe(log, spelling));
    }
  }

  /**
   * Throws if the replica has ended.
   *
   * @throws DamagedException if its log is lost and no other member has it
   * @throws IncompatibleException if it may not use its member id; reopening does not help
   * @throws ClosedException if it was closed
   * @throws UnavailableException if its disk has failed; reopening may help
   */
  static void requireActive(ReplicaStatus status, OptionSpelling spelling) throws StorageException {
    if (status.stopped().isPresent()) {
      StopReason reason = status.stopped().get();
      String what = describe(status, spelling);
      throw reason == StopReason.LOST_ALONE
          ? new DamagedException(what)
          : new IncompatibleException(what);
    }
    if (status.isClosed()) {
      throw new ClosedException(describe(status, spelling), status.failure());
    }
    if (status.failure() != null) {
      throw new UnavailableException(describe(status, spelling), status.failure());
    }
  }

  /** Throws if the replica has failed, so that the caller opens the storage again (rule 6.1). */
  static void requireNotFailed(LogMember log, OptionSpelling spelling) throws ClosedException {
    ReplicaStatus status = log.status();
    if (status.failure() != null) {
      throw new ClosedException(describe(status, spelling), status.failure());
    }
  }

  /** Refuses a write that this member's next start would not find. */
  static void requireOwnDirectory(LogMember log) throws UnavailableException {
    Optional<String> why = log.whyDisplaced();
    if (why.isPresent()) {
      throw new UnavailableException(why.get());
    }
  }

  /**
   * Returns the result, unless the replica refused the call because it has stopped. Then it throws
   * as {@link #requireActive} does before a call. The refusal arrives ahead of the status that has
   * the reason, so this waits for that.
   */
  static CallResult unlessStopped(
      CallResult result, LogMember log, OptionSpelling spelling, Deadline deadline)
      throws StorageException {
    if (result.code() == CallResult.Code.STOPPED) {
      try {
        requireActive(log.awaitStatus(ReplicaStatus::hasEnded, deadline.leftNanos()), spelling);
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
        throw new UnavailableException("interrupted while the log was stopping", e);
      }
    }
    return result;
  }

  /**
   * The member's status, which promises no progress if lost disks rule that out. It leaves the ways
   * out to the warnings, because an exception's text may be shown after they have ceased to apply.
   */
  static String describe(LogMember log, OptionSpelling spelling) {
    ReplicaStatus status = log.status();
    return log.lostDisks().isEmpty()
        ? describe(status, spelling)
        : "member "
            + status.member().id().value()
            + " hears too few voters that still have their disks; its log and 'registrar status'"
            + " say what to do";
  }

  /** A one-sentence, human-readable status. */
  static String describe(ReplicaStatus status, OptionSpelling spelling) {
    String who = "member " + status.member().id().value();
    if (status.isClosed()) {
      return who + " was closed";
    }
    if (status.failure() != null) {
      return who
          + " has failed ("
          + Causes.message(status.failure())
          + "); close the storage and open it again";
    }
    if (status.stopped().isPresent()) {
      return who + " has stopped permanently: " + explain(status.stopped().get(), spelling);
    }
    Position chosen = status.chosen();
    return switch (status.phase()) {
      case EMPTY, HOLDING ->
          who
              + " has no log yet: it waits until every member of "
              + spelling.of("log_members")
              + " can be reached"
              + MOUNT
              + INIT;
      case LEARNING ->
          who
              + " has learned through position "
              + chosen.value()
              + " so far; "
              + explainLearner(status);
      case VOTING ->
          who
              + " votes, at position "
              + chosen.value()
              + ", among "
              + status
                  .base()
                  .map(base -> base.membership().voters().keySet().toString())
                  .orElse("none")
              + "; a majority of them must be reached";
      case STOPPED -> who + " has stopped";
    };
  }

  /** Explains why the replica is not a voter. */
  private static String explainLearner(ReplicaStatus status) {
    MemberId self = status.member().id();
    boolean known = status.base().isPresent();
    boolean filled = status.base().flatMap(base -> base.membership().at(self)).isPresent();
    if (known && !filled) {
      return "it is not a member of this log and does not vote: run 'registrar member promote "
          + self.value()
          + "' to make it one, or stop it";
    }
    return "its disk is new, or was lost: it fetches the log from the other members, and"
        + " votes once they have admitted it, which takes a majority that kept its disks"
        + MOUNT
        + (known ? "" : INIT);
  }

  /**
   * The stop reason is durable: a restart on the same directory reports it again, regardless of any
   * other change.
   */
  private static String explain(StopReason reason, OptionSpelling spelling) {
    return switch (reason) {
      case REPLACED ->
          "a replica with another disk has replaced it. First check that no other master has this "
              + spelling.of("log_replica_id")
              + " by mistake. While the replacement is in use, leave this one stopped; otherwise"
              + " start it on an empty directory to rejoin";
      case REMOVED ->
          "it was removed from the membership; to rejoin, move away its directory, start"
              + " it, and promote it";
      case NOT_ADMITTED ->
          "its member id is in use by another running process. First check "
              + spelling.of("log_replica_id")
              + " here, which is 1 unless it is set. If it is wrong, leave the other process"
              + " running: correct the id, move away this one's replicated_log directory and"
              + " .ensemble file, and start it again. Only if this one is meant to replace the"
              + " other, stop the other, move away the same files here, and start this one again."
              + " If one of the two is a clone of the other's machine, see \"A cloned machine\" in"
              + " docs/disasters.md";
      case SUPERSEDED -> "another process was started on a copy of its directory; stop one of them";
      case FOUNDED_ALONE ->
          "it has created its own log, but is a member of another, and only one of them may be"
              + " led. Its records are intact, and may be the only copy: delete nothing. If its"
              + " volume is not mounted, mount it, and start this master again. To keep"
              + " this log, as after a restore, stop the other members, move aside their"
              + " replicated_log directories, .ensemble files and witnesses, run 'registrar log recover"
              + " --the-others-are-lost-for-good' on this log's directory, and start this master."
              + " Only if the other log has the current records, move aside this directory, its"
              + " .ensemble file and the witness, and start this master with "
              + spelling.of("log_members");
      case LOST_ALONE ->
          "it is the only member, and its log is gone. If its volume is not mounted, mount it."
              + " If its work directory is mistyped, correct that."
              + " Otherwise restore its directory from a backup, or, to begin a new log, leave out "
              + spelling.of("log_auto_initialize")
              + "=false, and move away that directory and its .ensemble file";
    };
  }
}
