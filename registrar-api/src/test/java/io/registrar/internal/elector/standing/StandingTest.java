package io.registrar.internal.elector.standing;

import static org.assertj.core.api.Assertions.assertThat;

import io.registrar.fixture.junit.ThisRun;
import io.registrar.internal.elector.standing.ModelMaster.Cause;
import io.registrar.internal.elector.standing.Standing.Phase;
import io.registrar.internal.elector.standing.StandingEvent.Step;
import io.registrar.internal.elector.standing.Trouble.Kind;
import io.registrar.internal.registrar.witness.UnfitRegistryException;
import io.registrar.record.MasterInfo;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Seeded sequences of events; {@code -Dtest.seed} and {@code -Dtest.cases} choose them. */
class StandingTest {
  private static final long FIRST = ThisRun.seed(1);
  private static final long COUNT = ThisRun.cases(300);
  private static final int STEPS = 60;

  /** A trouble shows after two checks. An ended thread and a reopening can come before them. */
  private static final int ROUNDS_TO_NOTICE = 5;

  private final List<ModelMaster> masters = new ArrayList<>();

  @Test
  void aStandbyThatIsInOrderTakesOverWhenItIsElected() {
    afterEachHistory(
        random -> {
          settle();
          leader().ifPresent(ModelMaster::stepDown);
          settle();
          for (ModelMaster master : masters) {
            if (master.standing().trouble().isEmpty()) {
              assertThat(master.campaign()).as("it campaigns").isTrue();
              assertThat(master.takeOver()).as("it takes over").isTrue();
            }
          }
        });
  }

  @Test
  void aCauseThatStandsAloneIsNamed() {
    afterEachHistory(
        random -> {
          heal();
          settle();
          ModelMaster master = pick(random, masters);
          Cause cause = pick(random, List.of(Cause.values()));
          master.begin(cause);
          settle();
          assertThat(master.standing().trouble().map(Trouble::kind))
              .isEqualTo(
                  Optional.of(cause.shownAs).filter(kind -> cause.isOfLeader() == master.leads()));
        });
  }

  @Test
  void everyTroubleEndsWithItsCauseAndThenOneLeads() {
    afterEachHistory(
        random -> {
          Cause ofAll = pick(random, List.of(Cause.values()));
          masters.forEach(master -> master.begin(ofAll));
          leader().ifPresent(ModelMaster::stepDown);
          settle();
          elect(pick(random, masters));
          heal();
          settle();
          assertThat(masters).allSatisfy(it -> assertThat(it.standing().troubles()).isEmpty());
          elect(pick(random, masters));
          assertThat(leader()).isPresent();
        });
  }

  @Test
  void onlyAnUnreadableRecordOrAWitnessThatHasWorkedStopsACampaign() {
    afterEachHistory(
        random -> {
          for (ModelMaster master : masters) {
            master.end(Cause.BAD_RECORD);
            master.end(Cause.DISK_FULL);
            master.end(Cause.STORAGE_DOWN);
            master.end(Cause.ROLLED_BACK);
            master.campaign();
            master.tick();
            master.begin(Cause.STORAGE_DOWN);
            master.begin(pick(random, List.of(Cause.ROLLED_BACK, Cause.BEHIND)));
          }
          settle();
          assertThat(masters).allMatch(it -> it.leads() || it.standing().mayCampaign());
        });
  }

  @Test
  void noEventInAnyOrderRevivesAnEndedMasterOrLeavesATroubleWithoutWords() {
    afterEachHistory(
        random -> {
          List<StandingEvent> events =
              masters.get(0).history.stream()
                  .filter(StandingEvent.class::isInstance)
                  .map(StandingEvent.class::cast)
                  .toList();
          Standing now = start().after(new StandingEvent.ElectorEnded("", Optional.empty()));
          for (int i = 0; i < STEPS; i++) {
            now = now.after(pick(random, events));
            assertThat(now.phase()).isEqualTo(Phase.ENDED);
            assertThat(now.mayCampaign()).isFalse();
            assertThat(now.troubles()).isNotEmpty().noneMatch(it -> it.words().isEmpty());
          }
        });
  }

  @Test
  void aCheckThatBeganBeforeAMoveWasFoundDoesNotUndoIt() {
    var refusal = new UnfitRegistryException("it has moved", null, null, true);
    Standing moved = start().after(new StandingEvent.RegistryRefused(refusal, 10));
    assertThat(moved.againstServing().map(Trouble::words)).contains("it has moved");
    assertThat(moved.after(new StandingEvent.HeadAccepted(9)).move()).contains(refusal);
    assertThat(moved.after(new StandingEvent.HeadAccepted(11)).move()).isEmpty();
  }

  @Test
  void aTermThatCannotEndNamesTheOperationThatItWaitsFor() {
    Standing ending =
        start()
            .after(Step.TERM_BEGUN)
            .after(Step.TERM_ENDING)
            .after(new StandingEvent.CallBlocked(Kind.OPERATION_BLOCKED.of("20secs")));
    assertThat(ending.trouble().map(Trouble::kind)).contains(Kind.OPERATION_BLOCKED);
  }

  @Test
  void oneFailedCheckIsNoOutage() {
    var failed = new StandingEvent.HeadNotRead("reset");
    Standing once = start().after(new StandingEvent.HeadAccepted(0)).after(failed);
    assertThat(once.has(Kind.OUTAGE)).isFalse();
    assertThat(once.after(failed).has(Kind.OUTAGE)).isTrue();
  }

  @Test
  void aWitnessThatHasNeverWorkedOnlyLetsOthersGoFirst() {
    Standing never = start().after(new StandingEvent.WitnessTried(Optional.of("read-only")));
    assertThat(never.mayCampaign()).isTrue();
    assertThat(never.yields()).isTrue();
  }

  @Test
  void anOldCopyCountsUnlessNobodyHasAskedForANewOne() {
    MasterInfo self = new MasterInfo("id", "h", "address", "");
    Duration old = Duration.ofSeconds(8);
    var fed = new StandingEvent.CopySeen(1, old, false, Optional.empty(), self);
    var polled = new StandingEvent.CopySeen(1, old, true, Optional.empty(), self);
    assertThat(start().after(fed).has(Kind.STALE_COPY)).isTrue();
    assertThat(start().after(polled).has(Kind.STALE_COPY)).isFalse();
  }

  @Test
  void aReporterThatIsClosedChangesNothing() {
    StandingCell cell = new StandingCell(start().rules());
    StandingCell.Reporter late = cell.reporter();
    late.close();
    late.accept(Step.TERM_BEGUN);
    assertThat(cell.get()).isEqualTo(start());
  }

  private static Standing start() {
    return Standing.atStart(new Standing.Rules(Duration.ofSeconds(5), true));
  }

  private void afterEachHistory(Consumer<Random> rule) {
    for (long seed = FIRST; seed < FIRST + COUNT; seed++) {
      Random random = new Random(new Random(seed).nextLong());
      masters.clear();
      IntStream.rangeClosed(0, random.nextInt(3)).forEach(n -> masters.add(new ModelMaster(n)));
      try {
        for (int step = random.nextInt(STEPS); step > 0; step--) {
          act(random, pick(random, masters));
        }
        rule.accept(random);
      } catch (AssertionError e) {
        throw new AssertionError(
            "-Dtest.cases=1 -Dtest.seed="
                + seed
                + ": "
                + masters.stream().map(it -> it.history).toList(),
            e);
      }
    }
  }

  private void act(Random random, ModelMaster master) {
    switch (random.nextInt(12)) {
      case 0 -> master.begin(pick(random, List.of(Cause.values())));
      case 1, 2 -> master.end(pick(random, List.of(Cause.values())));
      case 3 -> master.crashThread();
      case 4, 5 -> elect(master);
      case 6 -> {
        leader().ifPresent(ModelMaster::stepDown);
        master.reopen();
      }
      case 7 -> master.failStore();
      default -> master.tick();
    }
    if (!master.leads() && !master.isWatching()) {
      assertThat(master.standing().has(Kind.THREAD_ENDED)).as("it knows of the thread").isTrue();
    }
  }

  private void elect(ModelMaster master) {
    if (master.campaign() && leader().isEmpty()) {
      master.takeOver();
    }
  }

  /** The threads run, and no cause begins or ends. */
  private void settle() {
    for (int i = 0; i < ROUNDS_TO_NOTICE; i++) {
      masters.forEach(ModelMaster::tick);
      masters.forEach(ModelMaster::campaign);
    }
  }

  private void heal() {
    masters.forEach(master -> List.copyOf(master.causes).forEach(master::end));
  }

  private Optional<ModelMaster> leader() {
    return masters.stream().filter(ModelMaster::leads).findAny();
  }

  private static <T> T pick(Random random, List<T> choices) {
    return choices.get(random.nextInt(choices.size()));
  }
}
