package io.registrar.leader;

import static org.assertj.core.api.Assertions.assertThat;

import io.registrar.Registrar;
import io.registrar.RegistrarOptions;
import io.registrar.leader.ProbedTask.Doing;
import io.registrar.memory.SharedMemory;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;

/**
 * After a term ends, every periodic task must run again, or the elector must report why not. The
 * cases combine each way to end a term with each state of a run, for one task and for several.
 */
@Tag("slow")
class PeriodicTermEndsTest {
  private static final Duration SOON = Duration.ofMinutes(2);

  @TempDir private Path work;

  private enum End {
    HAND_OVER,
    LEASE_LOST,
    OUTAGE,
    FENCED,
    REGISTRAR_CLOSED,
    /** The lease runs out, and the thread that waits for that has not woken yet. */
    PAUSE,
    EXIT,
    STAND_DOWN,
    CLOSE;

    boolean isFinal() {
      return compareTo(EXIT) >= 0;
    }
  }

  /** The cases mostly wait for the term's limits, so they run side by side. */
  @TestFactory
  Stream<DynamicTest> everyTaskRunsAgainOrTheElectorSaysWhyNot() {
    List<List<Doing>> mixes = new ArrayList<>(Stream.of(Doing.values()).map(List::of).toList());
    mixes.add(List.of(Doing.values()));
    mixes.add(List.of(Doing.DEAF, Doing.DEAF, Doing.RESTING));
    List<DynamicTest> tests = new ArrayList<>();
    for (End end : End.values()) {
      for (List<Doing> mix : mixes) {
        FutureTask<Boolean> trial =
            new FutureTask<>(new Trial(end, mix, work.resolve("m" + tests.size())));
        new Thread(trial).start();
        tests.add(DynamicTest.dynamicTest(end + " while " + mix, trial::get));
      }
    }
    return tests.stream();
  }

  private static void eventually(String what, Callable<Boolean> condition) {
    Awaitility.await(what).dontCatchUncaughtExceptions().atMost(SOON).until(condition);
  }

  private static final class Trial implements Callable<Boolean> {
    private final SharedMemory memory = new SharedMemory();
    private final LapsingLeases leases = new LapsingLeases(memory);
    private final End end;
    private final List<ProbedTask> tasks;
    private final LeaderElector elector;

    Trial(End end, List<Doing> mix, Path work) {
      this.end = end;
      tasks = mix.stream().map(ProbedTask::new).toList();
      LeaderListener[] each =
          tasks.stream().map(ProbedTask::listener).toArray(LeaderListener[]::new);
      elector =
          LeaderElector.on("memory", work, leases)
              .patience(Duration.ZERO)
              .afterLostLead(end == End.EXIT ? AfterLostLead.EXIT : AfterLostLead.STANDBY)
              .listener(each.length == 1 ? each[0] : LeaderListener.all(each))
              .start();
    }

    @Override
    public Boolean call() throws Exception {
      try (elector) {
        try {
          play();
        } finally {
          tasks.forEach(task -> task.released.complete(true));
        }
      }
      assertThat(tasks).noneMatch(task -> task.overlapped);
      return true;
    }

    private void play() throws Exception {
      Registrar first = elector.awaitLead(SOON);
      for (ProbedTask task : tasks) {
        Thread thread = task.thread.get(SOON.toSeconds(), TimeUnit.SECONDS);
        if (task.doing == Doing.RESTING && end == End.LEASE_LOST) {
          eventually("it rests", () -> thread.getState() == Thread.State.TIMED_WAITING);
          thread.interrupt();
          assertLasts(
              "a stray interrupt changes nothing",
              () -> task.runs.get() == 1 && !elector.ended().isDone());
        }
      }
      endTerm(first);
      boolean deaf = tasks.stream().anyMatch(task -> task.doing == Doing.DEAF);
      if (end.isFinal()) {
        var ifLost = deaf ? LeaderEnd.Reason.FAULT : LeaderEnd.Reason.LOST_LEAD;
        assertThat(elector.ended().get(SOON.toSeconds(), TimeUnit.SECONDS).reason())
            .isEqualTo(end == End.EXIT ? ifLost : LeaderEnd.Reason.CLOSED);
        return;
      }
      if (deaf) {
        assertStaysOut();
      }
      memory.reconnect();
      tasks.forEach(task -> task.released.complete(true));
      eventually("all run again", () -> tasks.stream().allMatch(task -> task.terms.size() == 2));
      assertThat(elector.health().isInOrder()).isTrue();
    }

    private void endTerm(Registrar first) throws Exception {
      switch (end) {
        case HAND_OVER -> elector.handOver();
        case LEASE_LOST, EXIT -> memory.depose();
        case OUTAGE -> {
          memory.cutOff();
          memory.letLeaseRunOut();
        }
        case FENCED ->
            Registrar.recover(memory.open(), RegistrarOptions.leading(first.master()).build())
                .close();
        case REGISTRAR_CLOSED -> first.close();
        case PAUSE -> {
          leases.lapsed = true;
          int most = runs() + tasks.size(); // each may have passed its check already
          assertLasts("no run begins without the lease", () -> runs() <= most);
          memory.depose();
          leases.lapsed = false;
        }
        case STAND_DOWN -> elector.standDown();
        case CLOSE -> elector.close();
      }
    }

    private void assertStaysOut() {
      Callable<Boolean> named =
          () -> elector.health().explanation().contains(ProbedTask.class.getName());
      eventually("the health names the task", () -> named.call() || elector.ended().isDone());
      assertLasts("it stands by", () -> leases.campaigns.get() == 1 && !elector.ended().isDone());
      assertThat(elector.warnings()).anyMatch(it -> it.contains("has outlasted its term"));
    }

    private int runs() {
      return tasks.stream().mapToInt(task -> task.runs.get()).sum();
    }

    private static void assertLasts(String what, Callable<Boolean> condition) {
      Awaitility.await(what)
          .dontCatchUncaughtExceptions()
          .during(Duration.ofSeconds(3))
          .atMost(SOON)
          .failFast("not so: " + what, () -> !condition.call())
          .until(() -> true);
    }
  }
}
