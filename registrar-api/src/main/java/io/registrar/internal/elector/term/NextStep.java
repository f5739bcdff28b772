package io.registrar.internal.elector.term;

import io.registrar.internal.registrar.commit.Ending.Remedy;
import io.registrar.leader.AfterLostLead;
import java.util.function.Supplier;

/**
 * What a master does after an attempt to lead.
 *
 * @param awaitsDirectory whether it first waits until its own files are back at their path
 */
public record NextStep(boolean awaitsDirectory, Action action) {
  /** All but the first lead to another attempt. */
  public enum Action {
    END,
    FOLLOW_MOVE,
    REOPEN,
    PAUSE
  }

  /** Which of a master's paths no longer leads to what it has opened. */
  public enum Displaced {
    NONE,
    WORK_DIRECTORY,
    STORAGE,
    /** Files of a storage were deleted, and no other master has a copy. */
    ONLY_COPY
  }

  /**
   * With deleted files or another directory at a path, a master's memory may hold the only copy of
   * the records. So it neither ends nor opens that path, until its own files are back.
   *
   * @param look may block, and is called only if the master could end
   */
  public static NextStep after(
      EndReason why, AfterLostLead choice, Supplier<Displaced> look, boolean isRemote) {
    Remedy remedy = why.remedy();
    if (remedy == Remedy.STAND_BY || remedy == Remedy.FOLLOW_MOVE) {
      return new NextStep(false, remedy == Remedy.STAND_BY ? Action.PAUSE : Action.FOLLOW_MOVE);
    }
    Displaced displaced = unlessMoved(why, look.get());
    boolean retries =
        why.standsByAgain(displaced == Displaced.NONE ? choice : AfterLostLead.STANDBY);
    boolean needsNoDirectory = retries && isRemote && displaced == Displaced.WORK_DIRECTORY;
    Action retry = remedy == Remedy.OPEN_AGAIN ? Action.REOPEN : Action.PAUSE;
    return new NextStep(
        awaitsFiles(why, displaced) && !needsNoDirectory, retries ? retry : Action.END);
  }

  /** Whether the wait goes on. A storage that is still open may be led without its files. */
  public static boolean awaitsFiles(EndReason why, Displaced found) {
    Displaced displaced = unlessMoved(why, found);
    return displaced == Displaced.ONLY_COPY
        ? why.remedy() != Remedy.TRY_AGAIN
        : displaced != Displaced.NONE;
  }

  private static Displaced unlessMoved(EndReason why, Displaced found) {
    boolean noLoss = found == Displaced.ONLY_COPY && why.ending().isMove();
    return noLoss ? Displaced.NONE : found;
  }
}
