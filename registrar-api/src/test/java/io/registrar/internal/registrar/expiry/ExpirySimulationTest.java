package io.registrar.internal.registrar.expiry;

import static io.registrar.internal.registrar.expiry.Seeds.forEachSeed;
import static io.registrar.internal.registrar.expiry.Seeds.forSeed;
import static io.registrar.internal.registrar.expiry.Seeds.pick;
import static org.assertj.core.api.Assertions.assertThat;

import io.registrar.internal.registrar.expiry.ExpirySimulation.Clocks;
import io.registrar.internal.registrar.expiry.ExpirySimulation.End;
import io.registrar.internal.registrar.expiry.ExpirySimulation.Term;
import io.registrar.internal.registrar.expiry.ExpirySimulation.With;
import io.registrar.internal.registrar.request.Receipt;
import io.registrar.record.Agent;
import io.registrar.record.AuditEntry;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.function.LongUnaryOperator;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * The rules of {@code registrar-api/docs/expiry-rules.md}, over {@linkplain Seeds seeded
 * histories}. {@link ExpiryOracle} checks at each removal that nothing goes early.
 */
@Tag("release")
class ExpirySimulationTest {

  /** Each list holds for a whole history, because a stamp outlasts its term. */
  private static final List<List<Clocks>> FAULTS =
      List.of(
          List.of(Clocks.ONE_RIGHT, Clocks.WALL_WRONG),
          List.of(Clocks.ONE_RIGHT, Clocks.MONOTONIC_WRONG),
          List.of(Clocks.TWO_RIGHT, Clocks.WALL_WRONG_OF_TWO, Clocks.OTHER_WRONG),
          List.of(Clocks.TWO_RIGHT, Clocks.WALL_WRONG_OF_TWO, Clocks.WALL_WRONG));

  private static final List<Clocks> RIGHT = List.of(Clocks.ONE_RIGHT, Clocks.TWO_RIGHT);

  @Test
  void nothingGoesEarlyWhileOneOfTwoClocksIsRight() {
    forEachSeed(500, random -> misbehave(simulation(random), pick(random, FAULTS), 12));
  }

  @Test
  void afterAConfirmedTimeOnlyWhatTheOperatorVouchedForGoesEarly() {
    forEachSeed(
        300,
        random -> misbehave(simulation(random, With.CONFIRMED_TIMES), pick(random, FAULTS), 12));
  }

  @Test
  void agentsAndDecisionsGoEarlyOnlyByALagThatNoLeaderHasSeen() {
    int[] expired = new int[2];
    forEachSeed(
        200,
        random -> {
          ExpirySimulation world = simulation(random, With.AGENTS, With.CONFIRMED_TIMES);
          misbehave(world, pick(random, FAULTS), 8);
          expired[0] += world.oracle.expired(Agent.TYPE.kind());
          expired[1] += world.oracle.expired(AuditEntry.DECISION.kind());
        });
    assertThat(expired).as("pruned agents and decisions").doesNotContain(0);
  }

  @Test
  void aRecordThatIsPutAgainGoesAgain() {
    forEachSeed(
        30,
        random -> {
          ExpirySimulation world = new ExpirySimulation(random, 1, 3, With.REPEATED_PUTS);
          Runnable check =
              () -> world.oracle.requireGone("rule 2", ".*", 0, world.led(), kept -> kept + 6_000);
          world.lead(new Term(60_000, pick(random, RIGHT), End.KILLED, 5, 0, check));
        });
  }

  @Test
  void noWorkerLosesALeaseThatItCouldNotRenew() {
    forEachSeed(
        100,
        random -> {
          ExpirySimulation world = simulation(random, With.WORKERS, With.STALLS);
          Clocks right = pick(random, RIGHT);
          for (int terms = random.nextInt(1, 4); terms > 0; terms--) {
            End end = pick(random, List.of(End.values()));
            world.lead(
                new Term(
                    random.nextLong(120_000), right, end, random.nextLong(1, 50), 0, () -> {}));
            world.pause(downtime(random));
          }
        });
  }

  @Test
  void hiccupsKeepNoDeadWorker() {
    forEachSeed(30, ExpirySimulationTest::withHiccups);
  }

  /** In this history, the commit of the first round after the grace fails. */
  @Test
  void aFailedCommitDelaysTheRemovalByOneRound() {
    forSeed(398, ExpirySimulationTest::withHiccups);
  }

  private static void withHiccups(Random random) {
    ExpirySimulation world = simulation(random, With.WORKERS, With.HICCUPS);
    long grace = world.workers.type.grace().toMillis();
    LongUnaryOperator allowed = kept -> Math.max(kept, grace) + 10_000;
    Runnable check =
        () -> world.oracle.requireGone("rule 6", SimulatedWorkers.KIND, 0, world.led(), allowed);
    world.lead(new Term(90_000, pick(random, RIGHT), End.KILLED, 5, 0, check));
  }

  @Test
  void aBacklogOfRemovalsTakesNoLivingLeaseAndKeepsNoDeadOne() {
    // Up to 1,000 removals take 20 ms each, and two seconds may follow each second of that work.
    withBacklog(70_000, With.SHARED_THREADS, With.MASS_DEATH);
  }

  @Test
  void burstsOfOperationsTakeNoLivingLeaseAndKeepNoDeadOne() {
    // Two bursts of 15 s may follow each other within an extension, which then lasts 7 s more.
    withBacklog(45_000, With.WORKERS, With.SHARED_THREADS, With.BURSTS);
  }

  @Test
  void aQueueThatStaysLongKeepsNoDeadWorkerForEver() {
    withBacklog(75_000, With.WORKERS, With.LONG_QUEUE);
  }

  private static void withBacklog(long lateBy, With... with) {
    forEachSeed(
        15,
        random -> {
          ExpirySimulation world = simulation(random, with);
          Runnable check =
              () ->
                  world.oracle.requireGone(
                      "rule 6", SimulatedWorkers.KIND, 0, world.led(), kept -> kept + lateBy);
          world.lead(
              new Term(
                  lateBy + 35_000,
                  pick(random, RIGHT),
                  End.KILLED,
                  random.nextLong(1, 6),
                  0,
                  check));
        });
  }

  @Test
  void whatIsDueGoesAlsoWhenTermsAreShort() {
    forEachSeed(
        30,
        random -> {
          ExpirySimulation world = simulation(random);
          List<Clocks> faults = pick(random, FAULTS);
          misbehave(world, faults, 3);
          boolean kills = random.nextBoolean();
          Clocks right = faults.get(0);
          // A kill loses what was not saved. A lag that a clock noted while ahead lasts a minute.
          LongUnaryOperator allowed =
              kept ->
                  (kills ? 4 * kept + 15_000 : kept + kept / 8 + 5_000)
                      + (right.hasOther ? 60_000 : 0);
          long since = world.led();
          while (world.led() - since < allowed.applyAsLong(25_000)) {
            End end = kills ? pick(random, List.of(End.values())) : End.CLOSED;
            world.lead(
                new Term(random.nextLong(kills ? 2_000 : 400, 10_000), right, end, 5, 0, () -> {}));
            world.oracle.requireGone("rule 2", ".*", since, world.led(), allowed);
            world.pause(downtime(random));
          }
        });
  }

  @Test
  void noKindWaitsForAnother() {
    underLoad("rule 3", "lease|session");
  }

  @Test
  void removalKeepsUpWithAnyRateOfWriting() {
    underLoad("rule 4", Receipt.KIND);
  }

  private static void underLoad(String rule, String kinds) {
    forEachSeed(
        30,
        random -> {
          ExpirySimulation world = new ExpirySimulation(random, 2, random.nextLong(1, 6));
          long commit = random.nextLong(200, 500);
          LongUnaryOperator allowed = kept -> kept + 3_000 + 12 * commit;
          Runnable check = () -> world.oracle.requireGone(rule, kinds, 0, world.led(), allowed);
          Clocks right = pick(random, RIGHT);
          world.lead(new Term(20_000, right, End.KILLED, commit, random.nextInt(1, 16), check));
        });
  }

  private static ExpirySimulation simulation(Random random, With... with) {
    return new ExpirySimulation(random, random.nextLong(1, 8), random.nextLong(8, 21), with);
  }

  private static void misbehave(ExpirySimulation world, List<Clocks> faults, int mostTerms) {
    Random random = world.random;
    for (int terms = random.nextInt(mostTerms + 1); terms > 0; terms--) {
      long millis = random.nextLong(1, pick(random, List.of(100, 3_000, 15_000, 60_000)));
      Clocks clocks = pick(random, faults);
      End end = pick(random, List.of(End.values()));
      Term term = new Term(millis, clocks, end, random.nextLong(1, 50), 0, () -> {});
      switch (random.nextInt(8)) {
        // Beside a second clock, nobody could tell that an earlier release has stamped wrongly.
        case 0 ->
            world.leadAsEarlierRelease(millis, faults.get(0).hasOther ? Clocks.ONE_RIGHT : clocks);
        case 1 -> world.leadWithoutTypes(term);
        case 2 -> world.leadAsLastRelease(term);
        default -> world.lead(term);
      }
      world.pause(downtime(random));
    }
  }

  private static long downtime(Random random) {
    return random.nextLong(pick(random, List.of(50L, 50L, 5_000L, Duration.ofDays(1).toMillis())));
  }
}
