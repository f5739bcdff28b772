package io.registrar.tck;

import io.registrar.tck.fault.internal.MachineTooBusy;
import io.registrar.tck.history.Histories;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Timeout;

/** Rules 2 to 6 together: random histories of several clients, which H1 to H11 must explain. */
interface HistoryRules extends RuleGroup {
  /** Used in place of a rule number. */
  String NUMBER = "H";

  /**
   * How many calls, of all histories together; the system property {@code
   * registrar.tck.historyCalls}.
   */
  int CALLS = Integer.getInteger("registrar.tck.historyCalls", 10_000);

  /** How many histories, each on a registry of its own, share the calls. */
  int HISTORIES = 4;

  /** Determines the clients' actions; the system property {@code registrar.tck.seed}. */
  long SEED = Long.getLong("registrar.tck.seed", new Random().nextInt(1_000_000));

  /** The time that the ordinary run is given; a longer one is given more. */
  Duration LONGEST = Duration.ofSeconds(Math.max(120, CALLS / 100));

  /** The minimum number of calls for a meaningful test, made however slow the storage is. */
  int LEAST_CALLS = 300;

  @Timeout(value = 6, unit = TimeUnit.HOURS, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
  @Rule(
      value = NUMBER,
      expects = "the answers to concurrent random calls fit one order of commits",
      lookAt =
          "the check that failed: H1 to H4 lost or revived commits, H5 to H7 and H10 reads,"
              + " H8 and H9 fences, H11 time")
  default void rule_H_randomHistoriesAreExplained() throws Exception {
    if (CALLS < LEAST_CALLS) {
      throw new IllegalArgumentException(
          "registrar.tck.historyCalls="
              + CALLS
              + " proves nothing; give at least "
              + LEAST_CALLS
              + " calls");
    }
    List<StorageTarget> targets = new ArrayList<>(List.of(underTest().target()));
    while (targets.size() < HISTORIES) {
      targets.add(underTest().targetIn(underTest().directory("history" + targets.size())));
    }
    // The clients of a history commit past any trail, so the registry's trail must stay empty.
    int checked =
        new Histories(targets, own -> new SteadyStorage(own, new CommitTrail()), SEED)
            .run(CALLS, LEAST_CALLS, LONGEST);
    underTest().found("history calls checked", String.format(Locale.ROOT, "%,d", checked));
    requireAllChecked(checked, CALLS);
  }

  /** Reports the test as not run if time ran out before enough calls were checked. */
  static void requireAllChecked(int checked, int wanted) {
    if (checked < wanted) {
      throw new MachineTooBusy(
          String.format(
              Locale.ROOT,
              "only %,d of %,d calls were checked in time; repeat the test, with a greater time factor if the storage is slow",
              checked,
              wanted));
    }
  }
}
