package io.registrar.campaign;

import io.registrar.campaign.check.History;
import io.registrar.campaign.check.State;
import io.registrar.campaign.check.Usage;
import io.registrar.campaign.check.Violation;
import io.registrar.campaign.cluster.Cluster;
import io.registrar.campaign.cluster.Conversation;
import io.registrar.campaign.cluster.LogRules;
import io.registrar.campaign.cluster.Machine;
import io.registrar.campaign.cluster.Master;
import io.registrar.campaign.cluster.Moment;
import io.registrar.fixture.junit.ThisRun;
import io.registrar.tck.fault.Deadline;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Random;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Rounds of overlapping faults on one storage. After each, a master must lead again, every listener
 * must arrive at the same state, and the whole history so far must fit it.
 */
final class Campaign implements AutoCloseable {
  /** For a leader after the faults, and for each step of settling after that. */
  static final Duration BOUND = Duration.ofSeconds(60);

  private static final Duration LONG = Duration.ofMinutes(5);

  private final Plan plan;
  private final Path home;
  private final History history = new History();
  private final Schedule schedule;
  private final Cluster cluster;
  private final Moves moves;
  private final Operator operator;
  private final Clients clients;
  private final Readers readers;
  private final Random random;
  private volatile CompletableFuture<Void> handOver = CompletableFuture.completedFuture(null);
  private Duration longestWait = Duration.ZERO;

  Campaign(Plan plan, Path home) throws IOException, SQLException {
    this.plan = plan;
    this.home = home;
    random = new Random(plan.seed());
    schedule = new Schedule(history, home.resolve("schedule.log"));
    cluster = new Cluster(plan.engine(), home, history, this::hear);
    moves = new Moves(cluster, home, schedule);
    operator = new Operator(cluster, home, history, schedule, moves);
    clients = new Clients(cluster, history, random.nextLong(), plan.pace());
    readers = new Readers(cluster, plan.seed(), clients::isDoomed);
    cluster.moments().listen(readers::hear);
  }

  private void hear(String event) {
    schedule.note(event);
    moves.hear(event);
    operator.hear(event);
  }

  /** Returns a summary. */
  String run() throws IOException {
    try {
      schedule.note(plan.toString());
      moves.configure(moves.registry());
      schedule.every(100, cluster::supervise);
      schedule.every(20, clients::tick);
      schedule.every(20, readers::tick);
      List<LogRules> logs =
          cluster.masters().stream().map(it -> new LogRules(it.machine().log())).toList();
      logs.forEach(log -> schedule.every(300, () -> log.look().ifPresent(history::add)));
      if (plan.renewals() > 0) {
        schedule.every(1_000 / plan.renewals(), clients::renew);
      }
      settle();
      String rounds = rounds();
      requireNoGrowth();
      schedule.note("a power loss of all machines");
      Fault.POWER_LOSS.strike(
          new Blow(
              cluster,
              cluster.machines(),
              random,
              CompletableFuture.completedFuture(true),
              schedule::note));
      settle();
      return rounds
          + ", the longest wait for a leader "
          + longestWait.toSeconds()
          + " s, at most "
          + logs.stream().mapToInt(LogRules::most).max().orElseThrow()
          + " lines of a log in a minute, "
          + history.summary()
          + ", "
          + cluster.judges().deposed().summary()
          + ", "
          + cluster.judges().expiry().summary();
    } catch (Exception | AssertionError e) {
      history.save(home.resolve("history.log"));
      throw new AssertionError(
          e.getMessage()
              + "\n"
              + plan
              + ", after "
              + TimeUnit.MICROSECONDS.toSeconds(history.now())
              + " s"
              + "\nAll logs are in "
              + home
              + ". The schedule ends with:\n"
              + schedule.recent(),
          e);
    }
  }

  /** Returns a summary. */
  private String rounds() throws Exception {
    Optional<Machine> first = Optional.of(cluster.masters().get(0).machine());
    // All must lose power together too, so it is spared for the second half alone.
    boolean spares = plan.length().compareTo(LONG) >= 0;
    Deadline firstHalf = Deadline.after(plan.length().dividedBy(2));
    Supplier<Optional<Machine>> elder = () -> first.filter(it -> spares && firstHalf.hasPassed());
    Striker striker = new Striker(cluster, schedule, plan.faults(), elder, new AtomicInteger());
    Nemesis nemesis = new Nemesis(striker, random.nextLong(), this::provoke);
    Trials trials = new Trials(striker, clients, home, plan.possibleTrials(), random.nextLong());
    List<Round> cycle = plan.possibleRounds();
    CompletableFuture<Void> nothing = CompletableFuture.completedFuture(null);
    int rounds = 0;
    int wanted = ThisRun.cases(0);
    Deadline end = Deadline.after(plan.length());
    while (wanted > 0 ? rounds < wanted : !end.hasPassed()) {
      Round round = cycle.get(rounds++ % cycle.size());
      schedule.note("ROUND " + rounds + ", " + round);
      switch (round) {
        case SKIRMISH -> recoverFrom(nemesis.skirmish(), nothing);
        case HAIL -> recoverFrom(nemesis.hail(), nothing);
        case STORM -> storm(nemesis);
        case TRIAL -> {
          nemesis.endLimp();
          trials.next();
        }
      }
      settle();
    }
    nemesis.endLimp();
    return rounds + " rounds, " + striker.struck() + " faults, " + trials.summary();
  }

  private void provoke(Moment moment) {
    if (moment.isOfSnapshot()) {
      clients.flood();
    } else if (moment == Moment.LEASE_WON && plan.acts().contains(Operator.Act.HAND_OVER)) {
      handOver =
          schedule.after(0, () -> operator.act(Operator.Act.HAND_OVER, cluster.masters().get(0)));
    }
  }

  private void storm(Nemesis nemesis) throws Exception {
    CompletableFuture<Void> cleared = new CompletableFuture<>();
    CompletableFuture<Void> weather = nemesis.weather(cleared);
    try {
      Operator.Act act = plan.acts().get(random.nextInt(plan.acts().size()));
      // Of three, not the first, whose process may have to live on.
      Master any =
          cluster.masters().get(Math.max(0, cluster.masters().size() - 1 - random.nextInt(2)));
      CompletableFuture<Void> storm = nemesis.storm();
      Schedule.Task first = () -> operator.act(act, any);
      Schedule.Task again =
          () -> {
            if (!storm.isDone()) {
              first.run();
            }
          };
      int start = random.nextInt(5_000);
      CompletableFuture<Void> acted = schedule.after(start, first);
      for (int i = 1; i < plan.pace(); i++) {
        acted = acted.thenCompose(done -> schedule.after(storm.isDone() ? 0 : 300, again));
      }
      recoverFrom(storm, acted);
    } finally {
      cleared.complete(null);
    }
    weather.join();
  }

  private void recoverFrom(CompletableFuture<Void> faults, CompletableFuture<Void> acted)
      throws Exception {
    faults.join();
    await("the operator's command ends", CompletableFuture.allOf(acted, handOver)::isDone);
    schedule.note("a master must lead now");
    long healed = System.nanoTime();
    awaitLeader();
    longestWait =
        Collections.max(List.of(longestWait, Duration.ofNanos(System.nanoTime() - healed)));
  }

  /** Waits until a write that is sent from now on is acknowledged. */
  private void awaitLeader() throws Exception {
    long since = history.now();
    await(
        "a master leads and acknowledges a write",
        () -> moves.finish() && history.hasAcknowledgedSince(since));
  }

  private void settle() throws Exception {
    awaitLeader();
    await("all masters are members", () -> moves.finish() && operator.completeMembers());
    long whole = history.now();
    await(
        "every master has a named call acknowledged",
        () ->
            cluster.masters().stream()
                .map(Master::conversation)
                .allMatch(to -> to.filter(it -> it.hasCalledSince(whole)).isPresent()));
    clients.rest(true);
    await("every write is answered", () -> conversations().allMatch(it -> it.unanswered() == 0));
    await("every listener has the final state", this::listenersAgree);
    State last = cluster.masters().get(0).conversation().flatMap(Conversation::heard).orElseThrow();
    long settled = history.now();
    await(
        "every master has ended its current reads, and answers another",
        () ->
            cluster.masters().stream()
                .map(Master::conversation)
                .allMatch(to -> to.filter(it -> it.hasReadCurrentSince(settled)).isPresent()));
    history.check(last);
    cluster.masters().forEach(master -> master.conversation().ifPresent(Conversation::measure));
    clients.rest(false);
  }

  /** At a position that is known to be the last: that of an acknowledged write after all others. */
  private boolean listenersAgree() {
    if (conversations().anyMatch(it -> it.unanswered() > 0)) {
      return false;
    }
    OptionalLong end = history.end();
    if (end.isEmpty()) {
      cluster.leader().flatMap(Master::conversation).ifPresent(clients::probe);
      return false;
    }
    return cluster.masters().stream()
        .allMatch(
            master ->
                master
                    .conversation()
                    .flatMap(Conversation::heard)
                    .filter(state -> state.position() >= end.getAsLong())
                    .isPresent());
  }

  private void requireNoGrowth() {
    for (Master master : cluster.masters()) {
      for (Conversation process : master.conversations()) {
        Usage.requireNoGrowth(master.toString(), process.usage());
      }
      master.conversations().stream()
          .map(Conversation::usage)
          .max(Comparator.comparing(List::size))
          .ifPresent(samples -> schedule.note("the longest process of " + master + ": " + samples));
    }
  }

  private Stream<Conversation> conversations() {
    return cluster.masters().stream().flatMap(master -> master.conversations().stream());
  }

  private void await(String what, Callable<Boolean> condition) throws Exception {
    Deadline deadline = Deadline.after(BOUND);
    while (!condition.call()) {
      history.requireNoViolation();
      if (deadline.hasPassed()) {
        throw new Violation(
            "it is not true within " + BOUND.toSeconds() + " s that " + what, cluster);
      }
      LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(100));
    }
  }

  @Override
  public void close() throws IOException {
    try (cluster) {
      schedule.close();
    }
  }
}
