package io.registrar.internal.registrar.move;

import io.registrar.OutcomeUnknownException;
import io.registrar.Progress;
import io.registrar.Registrar;
import io.registrar.RegistryMovedException;
import io.registrar.Termination;
import io.registrar.internal.base.message.Causes;
import java.util.Locale;

/**
 * Follows a move, to tell the operator after a failure how far it came, and how to go on or undo
 * it. Used by the thread that moves.
 */
public final class MoveReport implements Progress {
  /** The ways out once the source may be marked as moved. */
  public static final String FINISH_OR_UNDO =
      "To finish the move, run 'registrar migrate' with the target's flags and --from=FILE, where"
          + " FILE has the masters' old flags. To undo it, also give --back";

  private final Registrar source;
  private final Progress shown;
  private long sent;
  private long records;

  /**
   * @param shown receives each report too
   */
  public MoveReport(Registrar source, Progress shown) {
    this.source = source;
    this.shown = shown;
  }

  @Override
  public void reached(long done, long all) {
    // Each later round counts from 0, and sends only what has changed meanwhile.
    sent = Math.min(Math.max(sent, done), all);
    records = all;
    shown.reached(done, all);
  }

  /** What to say of a move that has ended with this failure. */
  public String after(Exception failure) {
    String why = Causes.message(failure);
    if (failure instanceof OutcomeUnknownException) {
      return "all records were copied, and the registry may have moved: "
          + why
          + ". If a master leads the old storage again, it has not, so repeat the command. "
          + FINISH_OR_UNDO;
    }
    if (hasLeft()) {
      return "all records were copied, and the registry has left its old storage, but then: "
          + why
          + ". "
          + FINISH_OR_UNDO;
    }
    return "the registry was not moved: " + why + (sent == 0 ? "" : partialCopy());
  }

  private boolean hasLeft() {
    Termination end = source.terminated().getNow(null);
    return end != null
        && end.cause().flatMap(it -> Causes.find(it, RegistryMovedException.class)).isPresent();
  }

  private String partialCopy() {
    return String.format(
        Locale.ROOT,
        ". This run has sent %,d of %,d records to the target, where no master can lead them."
            + " To go on, repeat the command. The old storage is complete, so nothing needs undoing",
        sent,
        records);
  }
}
