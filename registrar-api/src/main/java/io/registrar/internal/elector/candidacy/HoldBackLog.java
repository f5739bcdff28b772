package io.registrar.internal.elector.candidacy;

import io.registrar.internal.elector.standing.Standing;
import io.registrar.internal.elector.standing.Trouble;
import java.util.EnumSet;
import java.util.Set;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Logs why a standby holds back from the election: once for each reason, until the standby has
 * campaigned again. Used by the elector's thread.
 */
final class HoldBackLog {
  private static final Logger LOG = LoggerFactory.getLogger(Candidacy.class);

  /**
   * Reasons 1 to 5, 12 and 13 of {@link Candidacy}. The others are short waits, or end the
   * candidacy.
   */
  enum Reason {
    NEVER_LEADS("it is set never to lead"),
    LATE_RUN("a task's run has outlasted its term"),
    OUTDATED("its migrations do not fit the records"),
    WOULD_CONVERT("it would convert the records, so masters of the older version go first"),
    MIGHT_CONVERT("it has no copy of the records yet that shows whether a migration is pending"),
    WOULD_FAIL("it would fence the other masters and then fail"),
    TAKEOVER_IN_DOUBT("its takeover would probably fail, so other masters go first"),
    BUSY("this machine is busy, so a leader that loses its lease gets time to regain it");

    private final String words;

    Reason(String words) {
      this.words = words;
    }
  }

  private static final Set<Reason> FROM_TROUBLES =
      EnumSet.of(Reason.LATE_RUN, Reason.OUTDATED, Reason.WOULD_FAIL, Reason.TAKEOVER_IN_DOUBT);

  private final Set<Reason> logged = EnumSet.noneOf(Reason.class);

  void holdsBack(Reason reason, Standing now) {
    if (logged.add(reason)) {
      String troubles =
          FROM_TROUBLES.contains(reason)
              ? now.troubles().stream().map(Trouble::words).collect(Collectors.joining("; "))
              : "";
      LOG.info(
          "this master holds back from the election, because {}{}",
          reason.words,
          troubles.isEmpty() ? "" : ": " + troubles);
    }
  }

  /** A busy machine holds back before every round, so that reason is not logged again. */
  void campaigns() {
    logged.removeAll(FROM_TROUBLES);
  }
}
