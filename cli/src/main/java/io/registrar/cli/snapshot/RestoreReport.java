package io.registrar.cli.snapshot;

import io.registrar.Progress;
import java.util.Locale;
import java.util.Optional;

/** Follows a restore, to say after a failure how far it came, and how to go on or undo it. */
final class RestoreReport implements Progress {
  private final Progress shown;

  /** How far the filling has come, once it has begun. */
  private Optional<String> filled = Optional.empty();

  /** The file that has the former registry, once its records may be deleted. */
  private Optional<String> saved = Optional.empty();

  /**
   * @param shown receives each report too
   */
  RestoreReport(Progress shown) {
    this.shown = shown;
  }

  @Override
  public void reached(long done, long all) {
    // The commit that fails may have taken effect.
    filled =
        Optional.of(
            String.format(Locale.ROOT, "At least %,d of %,d records are restored", done, all));
    shown.reached(done, all);
  }

  /** Notes that the former registry is safe in this file, and that its deletion begins. */
  void deletes(String file) {
    saved = Optional.of(file);
  }

  /** The sentences to add to the failure's message; none if nothing was written. */
  String afterFailure() {
    if (filled.isEmpty() && saved.isEmpty()) {
      return "";
    }
    return ". "
        + filled.orElse("Records of the former registry may be deleted already")
        + ", and no master leads a restore that is not complete. To go on, repeat the command. "
        + saved
            .map(file -> "To undo it, repeat the command with " + file + " as the file to restore")
            .orElse("It has replaced no records, so nothing needs undoing");
  }
}
