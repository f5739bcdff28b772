package io.registrar.campaign;

import io.registrar.campaign.cluster.Cluster;
import io.registrar.campaign.cluster.Hardware;
import io.registrar.campaign.cluster.Machine;
import io.registrar.tck.fault.Deadline;
import io.registrar.tck.fault.Direction;
import io.registrar.tck.fault.TcpProxy;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/**
 * One fault's victims and time.
 *
 * @param end when the fault is to be healed
 */
record Blow(
    Cluster cluster,
    List<Machine> victims,
    Random random,
    CompletableFuture<?> end,
    Consumer<String> notes) {
  interface Step {
    void at(Machine machine) throws IOException;
  }

  void each(Step step) throws IOException {
    for (Machine victim : victims) {
      step.at(victim);
    }
  }

  /** Keeps a knob turned while a task runs. */
  void with(Hardware.Knob knob, int value, Schedule.Task task) throws Exception {
    note(knob + " is " + value);
    each(victim -> victim.hardware().turn(knob, value));
    task.run();
    each(victim -> victim.hardware().turnBack(knob, value));
  }

  List<TcpProxy> links() {
    return cluster.site().links(victims);
  }

  /** Each link of the victims, with the direction in which it carries bytes to one of them. */
  void inbound(BiConsumer<TcpProxy, Direction> step) {
    cluster.site().inbound(victims, step);
  }

  /** Waits for the end. */
  void last() {
    end.join();
  }

  /**
   * Waits for the end, and lets the victims start again. Of three or more, mostly only the last
   * stays down, until the others have gone on without what it may know.
   */
  void restart() {
    boolean staggered = random.nextInt(8) != 0 && victims.size() > 2 && !end.isDone();
    int early = staggered ? victims.size() - 1 : 0;
    victims.subList(0, early).forEach(Machine::release);
    last();
    // On a busy machine, a start takes longer than most faults.
    Deadline patience = Deadline.after(Duration.ofSeconds(staggered ? 20 : 0));
    while (cluster.leader().isEmpty() && !patience.hasPassed()) {
      LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(100));
    }
    victims.stream().skip(early).forEach(Machine::release);
  }

  /** Waits, but not beyond the end, and returns whether the fault goes on. */
  boolean lastsAfter(int millis) {
    return end.thenApply(over -> false)
        .completeOnTimeout(true, millis, TimeUnit.MILLISECONDS)
        .join();
  }

  void note(String text) {
    notes.accept(victims + ": " + text);
  }
}
