package io.registrar.tck.network;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.registrar.tck.fault.internal.MachineTooBusy;
import io.registrar.tck.network.FaultTrial.Passed;
import io.registrar.tck.network.FaultTrial.Result;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("release")
class TrialPlanTest {
  private static final Set<SpiCall> CALLS = SpiCall.COMMIT.to(SpiCall.COMMIT_LARGE_VALUES);
  private static final Set<Fate> FAULTS = Fate.REQUEST_WAITS.to(Fate.SILENT_AFTER);
  private static final Set<Interference> INTERFERENCES =
      EnumSet.complementOf(EnumSet.of(Interference.ENGINE_RESTARTS));

  private final TrialPlan plan = new TrialPlan(product(), new Random(1));

  @Test
  void fewTrialsCoverEveryItemOfEveryList() {
    List<Combination> least = plan.missingFromMinimum();

    assertThat(least).hasSizeLessThan(55);
    assertThat(least).extracting(Combination::call).containsAll(CALLS);
    assertThat(least).extracting(Combination::fault).containsAll(FAULTS);
    assertThat(least).extracting(Combination::interference).containsAll(INTERFERENCES);
    assertThat(least)
        .extracting(Combination::state)
        .contains(StartState.CONNECTIONS_CUT, StartState.UNKNOWN_ARRIVED);

    least.forEach(it -> plan.record(it, new Passed(Result.INJECTED, 3)));
    assertThat(plan.missingFromMinimum()).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(ints = {2, Integer.MAX_VALUE})
  void aFaultThatHappensInPartIsTriedAgainOrReported(int partialTrials) throws Exception {
    Fate twice = Fate.TWO_REPLIES_LOST;
    AtomicInteger tried = new AtomicInteger();
    plan.reachMinimum(
        trials -> {
          for (Combination it : trials) {
            boolean partial = it.fault() == twice && tried.incrementAndGet() <= partialTrials;
            plan.record(it, new Passed(Result.INJECTED, 3, "", partial ? Set.of(twice) : Set.of()));
          }
        });
    assertThat(tried).hasValueGreaterThan(2);
    assertThat(plan.undecided(CALLS))
        .isEqualTo(partialTrials == 2 ? List.of() : List.of(twice.toString()));
  }

  @Test
  void aCallWithoutExchangesIsReported() {
    assertThat(new TrialPlan(List.of(), new Random(1)).undecided(Set.of(SpiCall.RENEWAL)))
        .containsExactly("the renewal of a lease");
  }

  @Test
  void starvedTrialsNeverLowerIt() {
    List<Combination> least = plan.missingFromMinimum();
    for (int round = 0; round < 10; round++) {
      least.forEach(it -> plan.record(it, new Passed(Result.STARVED, 0)));
    }

    assertThat(plan.missingFromMinimum()).extracting(Combination::fault).containsAll(FAULTS);
  }

  @Test
  void aMissedTrialIsRepeatedUntilItsExchangeProvesNotToExist() {
    Combination race =
        plan.missingFromMinimum().stream()
            .filter(it -> it.exchange().number() == 3)
            .findFirst()
            .get();

    plan.record(race, new Passed(Result.MISSED, 2));
    assertThat(plan.missingFromMinimum()).contains(race);

    plan.record(race, new Passed(Result.MISSED, 2));
    assertThat(plan.missingFromMinimum())
        .doesNotContain(race)
        .extracting(Combination::fault)
        .contains(race.fault());
  }

  /** As on ZooKeeper, where a first exchange is a handshake or a ping, which no error answers. */
  @Test
  void exchangesThatCannotTakeAFaultAreNotBlamedOnTheMachine() {
    List<Combination> product = product(SpiCall.OPEN.to(SpiCall.SESSION_CLOSE));
    for (int seed = 0; seed < 5; seed++) {
      TrialPlan opens = new TrialPlan(product, new Random(seed));
      Set<Fate> injected = new HashSet<>();

      TrialPlan.Round calm =
          trials -> {
            for (Combination it : trials) {
              boolean error = it.fault().aftermath == Fate.Aftermath.ERROR;
              if (error && it.exchange().number() == 1) {
                opens.record(it, new Passed(Result.MISSED, 3));
              } else {
                opens.record(it, new Passed(Result.INJECTED, 3));
                injected.add(it.fault());
              }
            }
          };

      assertThatCode(() -> opens.reachMinimum(calm)).doesNotThrowAnyException();
      assertThat(injected).containsAll(FAULTS);
    }
  }

  @Test
  void aMachineThatSpoilsEveryTrialEndsTheRounds() {
    TrialPlan.Round starved =
        trials -> trials.forEach(it -> plan.record(it, new Passed(Result.STARVED, 0)));

    assertThatThrownBy(() -> plan.reachMinimum(starved))
        .isInstanceOf(MachineTooBusy.class)
        .hasMessageContaining("0 trials reached their exchange");
  }

  @Test
  void aTrialThatFailedUnderLoadMustItselfBeRepeated() {
    List<Combination> least = plan.missingFromMinimum();
    least.forEach(it -> plan.record(it, new Passed(Result.INJECTED, 3)));

    plan.record(least.get(0), new Passed(Result.EXCUSED, 0));

    assertThat(plan.missingFromMinimum()).containsExactly(least.get(0));
  }

  @Test
  void aFailureOutlastsSpoiledRepeatsAndIsGivenAsTheReason() {
    List<Combination> least = plan.missingFromMinimum();
    least.forEach(it -> plan.record(it, new Passed(Result.INJECTED, 3)));
    plan.record(least.get(0), new Passed(Result.EXCUSED, 0, "commit took 10 s"));
    TrialPlan.Round starved =
        trials -> trials.forEach(it -> plan.record(it, new Passed(Result.STARVED, 0)));

    assertThatThrownBy(() -> plan.reachMinimum(starved))
        .isInstanceOf(MachineTooBusy.class)
        .hasMessageContaining("commit took 10 s");
  }

  @Test
  void theMinimumHasEveryRace() {
    assertThat(plan.missingFromMinimum())
        .containsAll(product().stream().filter(KnownRaces::include).toList())
        .filteredOn(it -> it.call() == SpiCall.COMMIT && it.state() == StartState.USUAL)
        .filteredOn(
            it -> it.fault() == Fate.REPLY_LOST && it.interference() == Interference.RIVAL_COMMITS)
        .extracting(it -> it.exchange().number())
        .containsExactlyInAnyOrder(1, 2, 3);
  }

  @Test
  void theRestOfTheProductFollowsInTheOrderOfTheSeed() {
    List<Combination> order = plan.beyondMinimum();
    assertThat(order)
        .isEqualTo(new TrialPlan(product(), new Random(1)).beyondMinimum())
        .isNotEqualTo(new TrialPlan(product(), new Random(2)).beyondMinimum());

    List<Combination> least = plan.missingFromMinimum();
    least.forEach(it -> plan.record(it, new Passed(Result.INJECTED, 3)));
    List<Combination> all = new ArrayList<>(least);
    all.addAll(plan.beyondMinimum());
    assertThat(all).hasSameSizeAs(product());
    assertThat(new HashSet<>(all)).isEqualTo(new HashSet<>(product()));
  }

  @Test
  void pairsComeFirstBeyondTheMinimum() {
    Function<Combination, Object> pair = it -> List.of(it.fault(), it.interference());
    long pairs = product().stream().map(pair).distinct().count();

    assertThat(plan.beyondMinimum().stream().limit(2 * pairs).map(pair).distinct().count())
        .isEqualTo(pairs);
  }

  @Test
  void aSampleOfExchangesKeepsBothEnds() {
    assertThat(Exchange.sample(3, 8, new Random(1))).containsExactly(1, 2, 3);
    assertThat(Exchange.sample(50, 8, new Random(1))).hasSize(8).contains(1, 49, 50);
  }

  private static List<Combination> product() {
    return product(CALLS);
  }

  private static List<Combination> product(Set<SpiCall> calls) {
    List<Combination> product = new ArrayList<>();
    for (SpiCall call : calls) {
      for (StartState state : StartState.values()) {
        for (int number = 1; number <= 3 && state.fits(call); number++) {
          for (Fate fault : Fate.values()) {
            for (Interference interference : Interference.values()) {
              product.add(
                  new Combination(call, state, new Exchange(number, 3, 0), fault, interference));
            }
          }
        }
      }
    }
    return product.stream().filter(it -> it.makesSense() && !it.restartsTheEngine()).toList();
  }
}
