package io.registrar.log.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.registrar.fixture.junit.ThisRun;
import io.registrar.log.internal.consensus.Replica;
import io.registrar.log.internal.consensus.model.Observation;
import io.registrar.log.internal.consensus.model.RecordCodec;
import io.registrar.log.internal.consensus.step.Input;
import io.registrar.log.paxos.Member;
import io.registrar.log.paxos.MemberId;
import io.registrar.log.paxos.Membership;
import io.registrar.log.paxos.Phase;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * The protocol core over years: what has left the log never takes the place of what is in it. One
 * member stays throughout and never restarts, so that nothing empties its tables.
 */
class LongLifeTest {
  private static final long SEED = ThisRun.seed(1);
  private static final MemberId ELDEST = new MemberId(1);

  private final Random random = new Random(SEED);
  private final Map<MemberId, Replica> replicas = new TreeMap<>();
  private final List<MemberId> removed = new ArrayList<>();
  private final World world =
      new World(
          (config, stored, damage, entropy) -> {
            replicas.put(config.self(), Replica.restore(config, stored, damage, entropy));
            return Stepped.of(replicas.get(config.self()));
          },
          SEED);
  private MemberId leader = ELDEST;
  private int lastId = 3;

  @BeforeEach
  void beginALogOfThree() {
    new Script(world).run("start 1 2 3");
    runUntil("the log begins", () -> replicas.keySet().stream().allMatch(this::votes));
    lead(ELDEST);
  }

  @Test
  void aLateLearnerGetsHeartbeats() {
    live(2 * Membership.MOST);
    lead(ELDEST);
    MemberId learner = startLearner(newId());

    world.tick(ELDEST, World.TIMING.heartbeat());

    assertThat(world.wire().peek(it -> it.to().equals(learner)))
        .anyMatch(it -> it.kind().equalsIgnoreCase("heartbeat"));
  }

  /** Without these observations, a voter whose disk was rolled back would go unnoticed. */
  @Test
  @Tag("slow")
  void aRestartKeepsWhatWasObservedOfTheVoters() {
    live(60);
    List<Member> others = new ArrayList<>(membership().members());
    others.remove(replicas.get(ELDEST).member());

    restart(ELDEST);

    assertThat(replicas.get(ELDEST).observations()).map(Observation::of).containsAll(others);
  }

  /** The core's largest table has 1,024 entries, and each kind of event happens once a round. */
  @Test
  @Tag("long")
  void everyTableIsOutlived() {
    live(1_100);
    for (MemberId lost : voters()) {
      world.site(lost).crash();
      lead(voters().stream().filter(it -> !it.equals(lost)).findFirst().orElseThrow());
      world.site(lost).start();
    }
  }

  private void live(int rounds) {
    List<Runnable> events =
        new ArrayList<>(
            List.of(
                () -> replaceBy(newId()),
                () -> replaceBy(removed.remove(random.nextInt(removed.size()))),
                () -> retire(startLearner(newId())),
                this::loseADisk,
                () -> restart(anyFollowerButTheEldest()),
                () -> lead(List.copyOf(voters()).get(random.nextInt(3)))));
    for (int round = 0; round < rounds; round++) {
      events.forEach(Runnable::run);
      Collections.shuffle(events, random);
      world.snapshot(leader, 1);
      world.run(World.TIMING.status());
      world.takeTrace();
      checkBounds();
    }
  }

  private void checkBounds() {
    Replica eldest = replicas.get(ELDEST);
    assertThat(voters().tailSet(new MemberId(2))).allMatch(eldest::isCurrent, "has a version");
    assertThat(eldest.checkpoint()).allMatch(it -> RecordCodec.encode(it).size() < 8_192);
    world.tick(ELDEST, 1);
    assertThat(world.wire().peek(any -> true))
        .hasSizeLessThan(3 * Membership.MOST)
        .allMatch(it -> it.frame().size() < 1_024);
  }

  private void replaceBy(MemberId id) {
    MemberId leaving = anyFollowerButTheEldest();
    startLearner(id);
    change(new Input.Change.Add(id), () -> voters().contains(id));
    runUntil(id + " votes", () -> votes(id));
    change(new Input.Change.Remove(leaving), () -> !voters().contains(leaving));
    runUntil(leaving + " stops", () -> replicas.get(leaving).phase() == Phase.STOPPED);
    retire(leaving);
    removed.add(leaving);
  }

  private MemberId startLearner(MemberId id) {
    SortedSet<MemberId> told = voters();
    told.add(id);
    world.start(id, told);
    Member learner = replicas.get(id).member();
    runUntil(id + " learns", () -> replicas.get(leader).learners().containsKey(learner));
    return id;
  }

  private void loseADisk() {
    MemberId id = anyFollowerButTheEldest();
    world.site(id).lose();
    world.start(id, voters());
    runUntil(id + " votes again", () -> votes(id));
  }

  private void restart(MemberId id) {
    world.site(id).crash();
    world.site(id).start();
  }

  private void retire(MemberId id) {
    world.scrap(id);
    replicas.remove(id);
  }

  private void lead(MemberId id) {
    long before = replicas.get(leader).base().orElseThrow().epoch();
    world.site(leader).give(new Input.Resign());
    leader = id;
    world.ask(id, "campaign", Input.Campaign::new);
    runUntil(id + " is elected", () -> replicas.get(id).lease().isPresent());
    world.acquire(id, 0);
    runUntil(id + " leads", () -> world.site(id).epoch() > before);
  }

  private void change(Input.Change change, BooleanSupplier done) {
    runUntil(
        change.toString(),
        () -> {
          world.ask(leader, "change", request -> new Input.Reconfigure(request, change));
          world.deliver(any -> true);
          return done.getAsBoolean();
        });
  }

  private void runUntil(String what, BooleanSupplier condition) {
    for (int ticks = 0; !condition.getAsBoolean(); ticks++) {
      assertThat(ticks)
          .as(() -> "ticks until " + what + ", with seed " + SEED + ", after " + world.takeTrace())
          .isLessThan(500);
      // As a master does after its lease has lapsed.
      if (ticks % 50 == 49 && replicas.get(leader).lease().isEmpty()) {
        world.ask(leader, "campaign", Input.Campaign::new);
      }
      world.run(1);
    }
  }

  private MemberId anyFollowerButTheEldest() {
    List<MemberId> others = new ArrayList<>(voters());
    others.removeAll(List.of(ELDEST, leader));
    return others.get(random.nextInt(others.size()));
  }

  private MemberId newId() {
    return new MemberId(++lastId);
  }

  private boolean votes(MemberId id) {
    return replicas.get(id).phase() == Phase.VOTING;
  }

  private Membership membership() {
    return replicas.get(leader).base().orElseThrow().membership();
  }

  private SortedSet<MemberId> voters() {
    return new TreeSet<>(membership().voters().keySet());
  }
}
