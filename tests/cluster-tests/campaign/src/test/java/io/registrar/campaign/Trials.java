package io.registrar.campaign;

import io.registrar.campaign.cluster.Cluster;
import io.registrar.campaign.cluster.Conversation;
import io.registrar.campaign.cluster.LoadProbe;
import io.registrar.campaign.cluster.Machine;
import io.registrar.campaign.cluster.Master;
import io.registrar.campaign.cluster.Moment;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** Draws each {@link Trial} and carries it out, on a cluster that has settled. */
final class Trials {
  private static final int FAULTS_MILLIS = 7_000;
  private static final int OUTAGE_MILLIS = 3_000;
  private static final int SNAPSHOT_MILLIS = 20_000;

  /** Half of what a leader bears. On a busy machine, too little piles up behind a shorter sync. */
  private static final int BACKLOG_MILLIS = 4_000;

  /** A member that comes back is more of a danger than one that is away. */
  private static final int AFTERMATH_MILLIS = 1_500;

  /** Until the clients' leases are gone. The removal of one would be a commit. */
  private static final int LEASES_MILLIS = 17_000;

  private final Striker striker;
  private final Cluster cluster;
  private final Schedule schedule;
  private final Clients clients;
  private final Path home;
  private final Random random;
  private final Deck<Trial> deck;
  private final Map<Vigil.Verdict, Integer> verdicts = new EnumMap<>(Vigil.Verdict.class);

  Trials(Striker striker, Clients clients, Path home, List<Trial> trials, long seed) {
    this.striker = striker;
    this.clients = clients;
    this.home = home;
    cluster = striker.cluster();
    schedule = striker.schedule();
    random = new Random(seed);
    deck = new Deck<>(trials, random);
  }

  /** Blocks until all is healed. */
  void next() {
    Trial trial = deck.draw();
    Random own = new Random(random.nextLong());
    Optional<Master> leader = cluster.leader();
    Optional<Conversation> term =
        leader.flatMap(Master::conversation).filter(it -> !it.termEnd().isDone());
    if (term.isEmpty()) {
      schedule.note(trial + " is left out, because nobody leads");
    } else if (trial == Trial.HUNG_LEADER) {
      schedule.note(trial + " begins");
      new HungLeader(striker, own).run(leader.orElseThrow(), term.get());
    } else if (trial == Trial.UNAWARE_LEADER) {
      schedule.note(trial + " begins");
      deposeUnaware(leader.orElseThrow(), term.get(), own);
    } else {
      schedule.note(trial + " begins");
      judge(trial, leader.orElseThrow(), term.get(), own);
    }
  }

  /** What became of the terms that were judged. */
  String summary() {
    return "terms on trial: " + verdicts;
  }

  private void deposeUnaware(Master leader, Conversation term, Random own) {
    clients.doom(Set.of(leader));
    try {
      schedule.after(LEASES_MILLIS).join();
      CompletableFuture<?> over =
          term.termEnd()
              .copy()
              .completeOnTimeout(null, Campaign.BOUND.toSeconds(), TimeUnit.SECONDS);
      striker.beside(Fault.BROWNOUT, List.of(leader.machine()), own.nextLong(), over).join();
    } finally {
      clients.doom(Set.of());
    }
  }

  private void judge(Trial trial, Master leader, Conversation term, Random own) {
    List<Master> standbys = cluster.masters().stream().filter(it -> it != leader).toList();
    Master standby = standbys.get(own.nextInt(standbys.size()));
    List<Master> matter = new ArrayList<>(cluster.masters());
    if (trial == Trial.STANDBY_FAULTS || trial == Trial.CATCH_UP) {
      matter.remove(standby);
    }
    CompletableFuture<Void> judged = new CompletableFuture<>();
    CompletableFuture<Void> end = new CompletableFuture<>();
    LoadProbe probe = new LoadProbe(cluster, home);
    schedule.until(judged, LoadProbe.PERIOD_MILLIS, probe::lookAtProcessors);
    schedule.until(judged, LoadProbe.PERIOD_MILLIS, probe::lookAtDisk);
    try {
      Vigil vigil = new Vigil(striker, leader, term, matter);
      Course course = begin(trial, leader.machine(), standby.machine(), own, end);
      vigil.keepUntil(course.enough());
      end.complete(null);
      course.healed().join();
      vigil.keepUntil(schedule.after(AFTERMATH_MILLIS));
      verdicts.merge(vigil.verdict(), 1, Integer::sum);
      schedule.note(trial + " ends: " + vigil);
    } finally {
      end.complete(null);
      judged.complete(null);
    }
  }

  /** When a trial's faults have lasted long enough, and when they are healed after their end. */
  private record Course(CompletableFuture<?> enough, CompletableFuture<?> healed) {}

  private Course begin(
      Trial trial, Machine leader, Machine standby, Random own, CompletableFuture<?> end) {
    List<Machine> all = cluster.machines();
    long seed = own.nextLong();
    return switch (trial) {
      case STANDBY_FAULTS ->
          new Course(
              schedule.after(FAULTS_MILLIS), Hail.HEAVY.fall(striker, List.of(standby), own, end));
      case SLOW_DISKS ->
          new Course(
              schedule.after(FAULTS_MILLIS), striker.beside(Fault.CRAWLING_DISK, all, seed, end));
      case BULK_ON_A_SLOW_DISK ->
          new Course(
              floods(FAULTS_MILLIS),
              CompletableFuture.allOf(
                  striker.beside(Fault.SLOW_DISK, List.of(leader), seed, end),
                  striker.beside(
                      Fault.HUNG_DISK, List.of(leader), seed, schedule.after(BACKLOG_MILLIS))));
      case BULK_ON_THIN_LINKS -> {
        CompletableFuture<Void> healed = striker.beside(Fault.THIN_LINKS, all, seed, end);
        CompletableFuture<Void> snapshot =
            cluster.moments().next(Moment.SNAPSHOT_ENDED, at -> true);
        CompletableFuture<Void> flood = schedule.after(100, clients::flood);
        yield new Course(
            CompletableFuture.allOf(
                flood,
                schedule.after(FAULTS_MILLIS),
                snapshot.completeOnTimeout(null, SNAPSHOT_MILLIS, TimeUnit.MILLISECONDS)),
            healed);
      }
      case CATCH_UP -> {
        CompletableFuture<Void> missed =
            striker.beside(Fault.OUTAGE, List.of(standby), seed, floods(OUTAGE_MILLIS));
        yield new Course(
            missed.thenCompose(it -> schedule.after(FAULTS_MILLIS)),
            missed.thenCompose(it -> striker.beside(Fault.THIN_LINKS, all, seed, end)));
      }
      case HUNG_LEADER, UNAWARE_LEADER ->
          throw new IllegalArgumentException(trial + " must end the term");
    };
  }

  private CompletableFuture<Void> floods(int millis) {
    return schedule.until(schedule.after(millis), 500, clients::flood);
  }
}
