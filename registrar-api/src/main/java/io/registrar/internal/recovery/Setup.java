package io.registrar.internal.recovery;

import io.registrar.RegistrarObserver;
import io.registrar.RegistrarOptions;
import io.registrar.internal.standing.StandingEvent;
import io.registrar.record.RecordType;
import io.registrar.watch.internal.LatestRegistry;
import java.util.List;
import java.util.function.Consumer;

/**
 * The options, and what goes with them inside the library.
 *
 * @param newestLevel the highest feature level that this master may lead
 * @param latest learns of every state that this master reads or commits
 * @param observer gets the registrar's events, in place of the options' own
 * @param reports learns what takes a leader out of order
 * @param types those whose records must be readable, and may expire
 */
public record Setup(
    RegistrarOptions options,
    int newestLevel,
    LatestRegistry latest,
    RegistrarObserver observer,
    Consumer<StandingEvent> reports,
    List<RecordType<?>> types) {
  public Setup(
      RegistrarOptions options,
      int newestLevel,
      LatestRegistry latest,
      RegistrarObserver observer) {
    this(options, newestLevel, latest, observer, event -> {}, options.types());
  }

  public Setup reportingTo(Consumer<StandingEvent> elector) {
    return new Setup(options, newestLevel, latest, observer, elector, types);
  }

  /** For a registrar that decodes no record, and whose states nobody else may see. */
  public Setup forRepair() {
    return new Setup(
        options, newestLevel, new LatestRegistry(), RegistrarObserver.NONE, event -> {}, List.of());
  }
}
