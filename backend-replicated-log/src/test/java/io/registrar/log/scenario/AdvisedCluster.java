package io.registrar.log.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.registrar.log.internal.consensus.Replica;
import io.registrar.log.internal.consensus.step.Input;
import io.registrar.log.internal.consensus.step.VoterDisks.Finding;
import io.registrar.log.paxos.MemberId;
import io.registrar.log.paxos.Phase;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Simulated members that campaign as masters do, and whose findings are read at every tick. */
final class AdvisedCluster {
  /** Long enough for old statuses to expire, and for a finding to be reported. */
  private static final int SETTLING = 7 * World.TIMING.silence();

  final World world;

  /** The members that the flags list at the next start. */
  final SortedSet<MemberId> listed = new TreeSet<>();

  /** All that any process has reported at any tick. */
  final Set<Finding> everFound = EnumSet.noneOf(Finding.class);

  private final SortedSet<MemberId> running = new TreeSet<>();
  private final Map<Stepped, Replica> replicas = new IdentityHashMap<>();
  private final List<Replica> campaigning = new ArrayList<>();

  AdvisedCluster(int voters, long seed) {
    IntStream.rangeClosed(1, voters).mapToObj(MemberId::new).forEach(listed::add);
    world =
        new World(
            (config, stored, damage, entropy) -> {
              Replica replica = Replica.restore(config, stored, damage, entropy);
              Stepped stepped = Stepped.of(replica);
              replicas.put(stepped, replica);
              return stepped;
            },
            seed);
  }

  /** Starts all members, and waits for a leader. */
  AdvisedCluster begin() {
    listed.forEach(this::start);
    await(() -> leader().isPresent() && up().allMatch(it -> it.phase() == Phase.VOTING));
    return this;
  }

  void start(MemberId id) {
    if (running.add(id)) {
      world.start(id, new TreeSet<>(listed));
    }
  }

  Site stop(MemberId id) {
    running.remove(id);
    world.site(id).crash();
    return world.site(id);
  }

  void renew(MemberId id) {
    stop(id).wipe();
    start(id);
  }

  void replaceDisk(MemberId id) {
    renew(id);
    await(() -> replica(id).phase() == Phase.VOTING);
  }

  void add(MemberId id) {
    listed.add(id);
    start(id);
    change(new Input.Change.Add(id), () -> replica(id).phase() == Phase.VOTING);
  }

  void remove(MemberId id) {
    change(new Input.Change.Remove(id), () -> replica(id).phase() == Phase.STOPPED);
    stop(id);
  }

  private void change(Input.Change change, BooleanSupplier done) {
    await(
        () -> {
          leader()
              .ifPresent(at -> world.ask(at, "change", it -> new Input.Reconfigure(it, change)));
          return done.getAsBoolean();
        });
  }

  private void await(BooleanSupplier done) {
    for (int round = 0; !done.getAsBoolean(); round++) {
      assertThat(round).as("rounds of waiting").isLessThan(200);
      run(4);
    }
  }

  void settle() {
    run(SETTLING);
  }

  void run(int ticks) {
    for (int tick = 0; tick < ticks; tick++) {
      running.forEach(this::campaign);
      world.run(1);
      world.takeTrace();
      // The runtime restarts a replica that has set its store aside.
      running.stream().map(world::site).filter(it -> !it.isUp()).forEach(Site::start);
      replicas
          .values()
          .forEach(it -> it.disks().loss().ifPresent(loss -> everFound.add(loss.finding())));
    }
  }

  private void campaign(MemberId id) {
    Replica replica = replica(id);
    if (replica.lease().isPresent()) {
      campaigning.remove(replica);
    } else if (replica.phase() == Phase.VOTING && !campaigning.contains(replica)) {
      campaigning.add(replica);
      world.ask(id, "campaign", Input.Campaign::new);
    }
  }

  Optional<MemberId> leader() {
    return up().filter(it -> it.lease().isPresent()).map(it -> it.member().id()).findAny();
  }

  /** What the running members report now, once for each that reports anything. */
  List<Finding> found() {
    return up().flatMap(it -> it.disks().loss().stream()).map(it -> it.finding()).toList();
  }

  Stream<Replica> up() {
    return running.stream().map(this::replica);
  }

  private Replica replica(MemberId id) {
    return Optional.ofNullable(replicas.get(world.site(id).replica())).orElseThrow();
  }
}
