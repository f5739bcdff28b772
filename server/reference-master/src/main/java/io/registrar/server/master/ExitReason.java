package io.registrar.server.master;

import io.registrar.RecoveryException;
import io.registrar.internal.base.message.Causes;
import io.registrar.internal.elector.settings.RecordNames;
import io.registrar.leader.LeaderEnd;
import io.registrar.leader.LeaderEnd.Reason;
import org.jspecify.annotations.Nullable;

/**
 * Why a master stops by itself.
 *
 * @param code the exit code
 * @param explanation what happened, in a sentence
 * @param advice what to do about it
 */
record ExitReason(ExitCode code, String explanation, String advice) {
  private static final String WHAT_TO_DO = ". What to do: ";

  ExitReason(ExitCode code, String explanation) {
    this(code, explanation, code.advice());
  }

  /**
   * Explains why the elector ended, in terms of this program's flags.
   *
   * @param storage the name of the storage
   */
  static ExitReason of(LeaderEnd end, String storage) {
    Throwable cause = end.cause().orElse(null);
    // A storage throws this for invalid settings, so a restart would not help.
    boolean usage = end.reason() == Reason.CANNOT_OPEN && cause instanceof IllegalArgumentException;
    ExitCode code = usage ? ExitCode.USAGE : ExitCode.of(end);
    boolean undamaged = code == ExitCode.STORAGE_FAILED && end.next() != LeaderEnd.Next.REPAIR;
    String advice =
        undamaged ? "start this master again; check its disk if that fails too" : code.advice();
    return new ExitReason(code, explain(end, cause, storage), advice);
  }

  private static String explain(LeaderEnd end, @Nullable Throwable cause, String storage) {
    if (cause instanceof UnfitStorageException) {
      return Causes.message(cause);
    }
    if (end.reason() == Reason.CANNOT_OPEN && cause != null) {
      return "the storage --registry=" + storage + " cannot be opened: " + Causes.message(cause);
    }
    if (cause instanceof RecoveryException e && !e.unreadable().isEmpty()) {
      return end.explanation()
          + "; here: --registry_set_aside="
          + RecordNames.write(e.unreadable());
    }
    // A recovery's refusal has advice of its own, which tells a standby how to join.
    boolean madeTheMove = end.hasMoved() && !(cause instanceof RecoveryException);
    return end.explanation() + (madeTheMove ? WHAT_TO_DO + ExitCode.MOVED.advice() : "");
  }

  /** Converts this to a startup failure. The explanation already says what to do. */
  CannotStartException toStartupFailure(@Nullable Throwable cause) {
    boolean known = code == ExitCode.MOVED || code == ExitCode.USAGE;
    return new CannotStartException(known ? code : ExitCode.CANNOT_START, explanation, cause);
  }

  /** What happened, and what to do about it. */
  String lastLine() {
    return code == ExitCode.MOVED ? explanation : explanation + WHAT_TO_DO + advice;
  }
}
