package io.registrar.internal.registrar.recovery;

import io.registrar.RegistrarObserver;
import io.registrar.RegistrarOptions;
import io.registrar.internal.registrar.calls.CallSite;
import io.registrar.internal.registrar.calls.CallVerdict;
import io.registrar.internal.registrar.calls.CallWatcher;
import io.registrar.internal.registrar.calls.ForeignCalls;
import io.registrar.internal.registrar.outcome.LoggedObserver;
import io.registrar.internal.registrar.watch.LatestRegistry;
import io.registrar.internal.registrar.witness.WitnessDirectory;
import io.registrar.record.Migrator;
import io.registrar.record.RecordType;
import io.registrar.spi.Storage;
import java.util.List;
import java.util.concurrent.Executor;

/**
 * The options, and what goes with them inside the library.
 *
 * @param newestLevel the highest feature level that this master may lead
 * @param latest learns of every state that this master reads or commits
 * @param observer gets the registrar's events, in place of the options' own
 * @param calls watches the calls of code that is not ours
 * @param directory where the witness is
 * @param types those whose records must be readable, and may expire
 */
public record RegistrarSetup(
    RegistrarOptions options,
    int newestLevel,
    LatestRegistry latest,
    RegistrarObserver observer,
    ForeignCalls calls,
    WitnessDirectory directory,
    List<RecordType<?>> types,
    SoleApplication application,
    MigrationCheck migrationCheck) {
  public RegistrarSetup(
      RegistrarOptions options,
      int newestLevel,
      LatestRegistry latest,
      RegistrarObserver observer,
      ForeignCalls calls,
      WitnessDirectory directory) {
    this(
        options,
        newestLevel,
        latest,
        observer,
        calls,
        directory,
        options.types(),
        SoleApplication.NONE,
        new MigrationCheck(options));
  }

  /** For a master without an elector, where nobody else asks for the latest state. */
  public static RegistrarSetup withoutElector(RegistrarOptions options, int newestLevel) {
    var limits = new CallVerdict.Limits(options.storeTimeout(), options.operationLimit());
    var calls = new ForeignCalls(new CallWatcher(limits, () -> CallVerdict.Stage.TERM));
    return new RegistrarSetup(
            options,
            newestLevel,
            new LatestRegistry(),
            LoggedObserver.of(options.observer(), calls),
            calls,
            WitnessDirectory.BY_PATH)
        .migrating();
  }

  /** For a takeover that must not follow another application's leader. */
  public RegistrarSetup onlyFor(SoleApplication sole) {
    return new RegistrarSetup(
        options, newestLevel, latest, observer, calls, directory, types, sole, migrationCheck);
  }

  /** For a registrar that decodes no record, and whose states nobody else may see. */
  public RegistrarSetup forRepair() {
    return new RegistrarSetup(
        options,
        newestLevel,
        new LatestRegistry(),
        RegistrarObserver.NONE,
        calls,
        directory,
        List.of(),
        application,
        migrationCheck);
  }

  /** Has the latest state shown through the options' migrations, unless it is already. */
  public RegistrarSetup migrating() {
    if (!options.migrations().isEmpty() && migrator().isEmpty()) {
      latest.showThrough(new Migrator(options.migrations(), types, options.setAside(), decoding()));
    }
    return this;
  }

  /** Has the migrations' results checked against the limits of this storage, from now on. */
  void convertFor(Storage storage) {
    if (!migrator().isEmpty()) {
      migrator().limitTo(storage.limits());
    }
  }

  /** Has no migrations in a repair, which must reach the records as they are stored. */
  public Migrator migrator() {
    return latest.migrator();
  }

  /** Runs the decoding of one of an embedder's records. */
  public Executor decoding() {
    return task -> calls.run(CallSite.CODEC, task);
  }
}
