package io.registrar.example.scheduled;

import static io.registrar.example.scheduled.EverySecond.AT_LEAST_MILLIS;
import static io.registrar.example.scheduled.EverySecond.AT_MOST_MILLIS;
import static java.lang.System.currentTimeMillis;
import static org.assertj.core.api.Assertions.assertThat;

import io.registrar.example.scheduled.SecondsCluster.Event;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A method that is due each second, through kills, pauses and a rolling restart. */
@Tag("long")
class ScheduledSecondsTest {
  /** A standby may see a lock this much later than it was granted. */
  private static final long NOTICE_MILLIS = 1_000;

  private static final String STOP = "graceful stop";

  private final List<Fault> faults = new ArrayList<>();
  @AutoClose private final SecondsCluster cluster;

  /** {@code until} is when the page lets runs be skipped no longer. */
  private record Fault(String name, long from, long until) {
    boolean covers(long second) {
      return from / 1000 <= second && second <= until / 1000;
    }
  }

  ScheduledSecondsTest(@TempDir Path home) {
    cluster = new SecondsCluster(home);
  }

  @Test
  void noSecondRunsTwiceAndNoneIsSkippedButAsThePageSays() throws Exception {
    for (int instance : SecondsCluster.INSTANCES) {
      cluster.launch(instance);
    }
    cluster.awaitEvents(3, "ready", 0);
    long first = steady().at() / 1000;
    for (boolean inRun : List.of(true, false)) {
      String when = inRun ? " in a run" : " between runs";
      int killed = leaderAt(inRun);
      long from = currentTimeMillis();
      cluster.member(killed).kill();
      awaitSuccessor("kill" + when, from, currentTimeMillis());
      relaunch(killed);

      int paused = leaderAt(inRun);
      from = currentTimeMillis();
      cluster.member(paused).pause();
      awaitSuccessor("pause" + when, from, currentTimeMillis());
      steady();
      cluster.member(paused).resume();
      steady();
    }
    for (boolean inRun : List.of(true, false)) {
      for (int instance : SecondsCluster.INSTANCES) {
        restart(instance, inRun);
      }
    }
    check(first, steady().at() / 1000);
  }

  /**
   * A leader that is told to stop finishes its run, so only its lockAtLeastFor is left to wait for.
   */
  private void restart(int instance, boolean inRun) throws Exception {
    boolean leads = leaderAt(inRun) == instance;
    long from = currentTimeMillis();
    cluster.member(instance).terminate();
    if (leads) {
      long led = cluster.awaitEvents(1, "leads", from).at();
      faults.add(
          new Fault(STOP + (inRun ? " in a run" : " between runs"), from, led + AT_LEAST_MILLIS));
    }
    relaunch(instance);
  }

  private Event steady() {
    return cluster.awaitEvents(3, "runs", currentTimeMillis());
  }

  private int leaderAt(boolean inRun) {
    return cluster.awaitEvents(1, inRun ? "runs" : "done", currentTimeMillis()).instance();
  }

  private void awaitSuccessor(String fault, long from, long struckBy) {
    long led = cluster.awaitEvents(1, "leads", from).at();
    boolean released =
        cluster.all("done").stream()
            .anyMatch(it -> it.at() <= from && it.at() / 1000 == struckBy / 1000);
    long lockedUntil = released ? 0 : Math.min(led, struckBy) + AT_MOST_MILLIS + NOTICE_MILLIS;
    faults.add(new Fault(fault, from, Math.max(led + AT_LEAST_MILLIS, lockedUntil)));
  }

  private void relaunch(int instance) {
    long from = currentTimeMillis();
    cluster.launch(instance);
    cluster.awaitEvents(1, "ready", from);
    steady();
  }

  private void check(long first, long last) {
    List<Long> asked = cluster.all("runs").stream().map(Event::at).toList();
    List<Long> seconds = asked.stream().map(at -> at / 1000).toList();
    List<Long> skipped =
        LongStream.rangeClosed(first, last).boxed().filter(it -> !seconds.contains(it)).toList();
    System.out.println("seconds: " + (last - first + 1) + ", skipped: " + skipped.size());
    for (Fault fault : faults) {
      long count = skipped.stream().filter(fault::covers).count();
      System.out.println("skipped by a " + fault.name() + ": " + count);
      if (fault.name().startsWith(STOP)) {
        assertThat(count).as("seconds skipped by a %s", fault).isLessThanOrEqualTo(1);
      }
    }
    assertThat(seconds).doesNotHaveDuplicates();
    assertThat(skipped)
        .filteredOn(second -> faults.stream().noneMatch(it -> it.covers(second)))
        .as("seconds skipped outside %s, and not for the lock of a late run", faults)
        .allMatch(second -> wasLate(asked, second - 1));
  }

  private boolean wasLate(List<Long> asked, long second) {
    return asked.stream()
        .anyMatch(at -> at / 1000 == second && at % 1000 + AT_LEAST_MILLIS >= 1000);
  }
}
