package io.registrar.server.master;

import io.registrar.leader.LeaderEnd;

/** The master's exit statuses. {@code --help} prints this list. */
public enum ExitCode {
  /** A normal exit. */
  OK(0, "stopped by SIGTERM or SIGINT, or printed the help", ""),
  /** A bug, which should be reported. */
  FAULT(1, "internal error", "report it, and start this master again"),
  /** Restarting with the same flags will not help. */
  USAGE(2, "unknown, malformed, missing or conflicting flags", "correct the flags"),
  /** The master has released any lease, so another can lead. */
  CANNOT_START(
      3,
      "cannot start leading: work directory, port, storage, election or registry"
          + " refused or unreachable; or out of memory",
      "fix the cause, and start this master again"),
  /** After a restart the master stands by. */
  LOST_LEADERSHIP(
      4,
      "another master took over, or the lease was lost",
      "start this master again: it rejoins as a standby, and as a voter if it is one"),
  /** A commit threw {@code CommitUnknownException}, or hung past its timeout. */
  OUTCOME_UNKNOWN(
      5,
      "the outcome of a commit is unknown; restart to find out",
      "start this master again to find out"),
  /** The last log line says whether the storage needs a repair before a restart. */
  STORAGE_FAILED(
      6,
      "the storage failed while the master was leading",
      "repair the storage, and start this master again"),
  /** No agent was marked unreachable. */
  TOO_MANY_MISSING(
      7,
      "more agents failed to re-register than --recovery_agent_removal_limit allows",
      "find out why they are missing, or raise --recovery_agent_removal_limit; then start"
          + " it again"),
  /** The result of a migration. */
  MOVED(
      8,
      "the registry moved to another storage; the last log line gives the new flags",
      "start this master with the flags of the new storage");

  private final int status;
  private final String meaning;
  private final String advice;

  ExitCode(int status, String meaning, String advice) {
    this.status = status;
    this.meaning = meaning;
    this.advice = advice;
  }

  /** The exit status of the process. */
  public int status() {
    return status;
  }

  /** The description shown by {@code --help}. */
  public String meaning() {
    return meaning;
  }

  /** What an operator or process supervisor should do next. */
  String advice() {
    return advice;
  }

  /** The code for a master whose elector has ended. */
  static ExitCode of(LeaderEnd end) {
    return end.hasMoved() ? MOVED : of(end.reason());
  }

  private static ExitCode of(LeaderEnd.Reason reason) {
    return switch (reason) {
      case CLOSED -> OK;
      case RESIGNED, LOST_LEAD -> LOST_LEADERSHIP;
      case OUTCOME_UNKNOWN -> OUTCOME_UNKNOWN;
      case STORAGE_FAILED -> STORAGE_FAILED;
      case CANNOT_OPEN, CANNOT_LEAD -> CANNOT_START;
      case FAULT -> FAULT;
    };
  }
}
