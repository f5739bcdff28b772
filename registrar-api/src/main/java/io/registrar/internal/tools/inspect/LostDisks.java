package io.registrar.internal.tools.inspect;

import io.registrar.internal.base.backend.LostDiskWords;
import java.util.List;

/** Recognises and ranks the warnings that begin with the {@link LostDiskWords}. */
public final class LostDisks {
  /** Where masters disagree, a warning with an earlier beginning overrules the later ones. */
  public static final List<String> BY_RANK =
      List.of(LostDiskWords.DOUBT, LostDiskWords.ADVICE, LostDiskWords.UNCONFIRMED);

  private LostDisks() {}

  public static boolean isWarning(String warning) {
    return BY_RANK.stream().anyMatch(warning::startsWith);
  }
}
