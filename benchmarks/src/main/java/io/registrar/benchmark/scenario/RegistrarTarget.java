package io.registrar.benchmark.scenario;

import io.registrar.Operation;
import io.registrar.Outcome;
import io.registrar.Principal;
import io.registrar.Registrar;
import io.registrar.RegistrarOptions;
import io.registrar.benchmark.harness.SampleAgents;
import io.registrar.benchmark.harness.WriteLoad;
import io.registrar.benchmark.harness.WriteTarget;
import io.registrar.operation.RegisterAgent;
import io.registrar.record.Agent;
import io.registrar.record.MasterInfo;
import io.registrar.record.RecordType;
import io.registrar.spi.Storage;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** A registrar in the process of its callers, as a master embeds it. */
record RegistrarTarget(Registrar registrar, SampleAgents agents) implements WriteTarget {
  private static final boolean BUILT_IN = Boolean.getBoolean(ComparedBuildMain.BUILT_IN_AGENTS);

  static RegistrarOptions options() {
    return RegistrarOptions.leading(
            new MasterInfo(Long.toString(System.nanoTime()), "localhost", "", ""))
        .types(BUILT_IN ? List.of() : List.of(Worker.TYPE))
        .build();
  }

  /** Decodes every record that this class has written. */
  static long count(Registrar registrar) {
    RecordType<?> type = BUILT_IN ? Agent.TYPE : Worker.TYPE;
    return registrar.registry().all(type).count();
  }

  /** Recovers a registrar that stays open until the process ends. */
  static Registrar recover(StoreLocation location) throws Exception {
    return Registrar.recover(location.source().open(), options());
  }

  /** Stores the agents and closes the storage. */
  static void create(StoreLocation location, SampleAgents agents) throws Exception {
    try (Storage storage = location.source().open();
        Registrar registrar = Registrar.recover(storage, options())) {
      new RegistrarTarget(registrar, agents).filled();
    }
  }

  /** A write that changes nothing is not synced, and must not be counted. */
  static void requireApplied(Outcome<?> outcome) {
    if (!(outcome instanceof Outcome.Applied<?>)) {
      throw new IllegalStateException("a write was not applied: " + outcome);
    }
  }

  /** Admits all agents, and returns the load that goes on to change them. */
  WriteLoad filled() throws Exception {
    WriteLoad load = new WriteLoad(this, 0);
    load.fill(agents);
    return load;
  }

  @Override
  public CompletableFuture<?> write(long number) {
    return registrar
        .apply(registration(number), Principal.MASTER)
        .thenAccept(RegistrarTarget::requireApplied);
  }

  @Override
  public void writeAndWait(long number) throws Exception {
    requireApplied(registrar.applyAndWait(registration(number), Principal.MASTER));
  }

  private Operation<?> registration(long number) {
    return BUILT_IN
        ? new RegisterAgent(agents.id(number), agents.info(number))
        : Worker.registration(agents.id(number), agents.info(number));
  }
}
