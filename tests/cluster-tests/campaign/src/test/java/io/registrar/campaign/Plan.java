package io.registrar.campaign;

import io.registrar.campaign.cluster.Engine;
import java.time.Duration;
import java.util.List;

/**
 * What a campaign was asked for. In the lists, what is named twice comes twice as often.
 *
 * @param rounds their kinds, in the order in which they repeat
 * @param pace multiplies the clients' bursts and the operator's commands
 * @param renewals of leases, in a second
 */
record Plan(
    Engine engine,
    long seed,
    Duration length,
    List<Round> rounds,
    List<Trial> trials,
    List<Fault> faults,
    List<Operator.Act> acts,
    int pace,
    int renewals) {
  /** Those that the storage and the faults allow. */
  List<Trial> possibleTrials() {
    return trials.stream().filter(it -> it.suits(engine, faults)).toList();
  }

  /** Those that the faults allow. A storm can be made of any. */
  List<Round> possibleRounds() {
    List<Round> possible = rounds.stream().filter(this::allows).toList();
    return possible.isEmpty() ? List.of(Round.STORM) : possible;
  }

  private boolean allows(Round round) {
    return switch (round) {
      case SKIRMISH -> new TriggeredFaults(engine, faults, seed).hasSharp();
      case HAIL -> Hail.LIGHT.hasAnyOf(faults);
      case STORM -> true;
      case TRIAL -> !possibleTrials().isEmpty();
    };
  }
}
