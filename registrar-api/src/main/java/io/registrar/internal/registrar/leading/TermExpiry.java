package io.registrar.internal.registrar.leading;

import io.registrar.Outcome;
import io.registrar.internal.registrar.calls.CallWatcher;
import io.registrar.internal.registrar.calls.ForeignCalls;
import io.registrar.internal.registrar.commit.CommitPath;
import io.registrar.internal.registrar.edit.DraftOperation;
import io.registrar.internal.registrar.edit.SoleOperation;
import io.registrar.internal.registrar.expiry.Expirer;
import io.registrar.internal.registrar.expiry.ExpiryRule;
import io.registrar.internal.registrar.expiry.Stalls;
import io.registrar.internal.registrar.recovery.Recovered;
import io.registrar.internal.registrar.recovery.RegistrarSetup;
import io.registrar.internal.registrar.time.ClockReader;
import io.registrar.internal.registrar.time.MeasuringClock;
import io.registrar.internal.registrar.time.StampLags;
import io.registrar.internal.registrar.time.TermClock;
import io.registrar.internal.registrar.time.TimeLedger;
import io.registrar.record.MesosKinds;
import io.registrar.record.Records;
import io.registrar.spi.Storage;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/**
 * Ties a term's clock and the expiry of records to its commit path. Each needs the other, so this
 * class makes both. Thread-safe.
 */
final class TermExpiry implements Expirer.Writer {
  final TermClock clock;
  final Stalls stalls;
  final CommitPath commits;
  final Expirer expirer;
  private final RegistrarSetup setup;

  TermExpiry(Recovered recovered, Storage storage, RegistrarSetup setup, boolean clockTrusted) {
    this.setup = setup;
    List<ExpiryRule<?>> rules = ExpiryRules.rulesOf(setup.types());
    Records records = recovered.registry().records();
    clock =
        clockTrusted
            ? TermClock.trusting(setup.options().clock())
            : new MeasuringClock(
                setup.options().clock(),
                System::nanoTime,
                StampLags.of(records, System::nanoTime, this::submit),
                records,
                TimeLedger.termOf(recovered.header().history().newest(), records),
                ExpiryRules.kindsOf(rules));
    stalls = new Stalls(setup.types(), clock, System::nanoTime, this::heldUpMillis);
    var sizes = MesosKinds.sizeRule(storage.limits(), setup.types());
    commits = new CommitPath(recovered, storage, setup, clock.ages(), sizes, stalls);
    CompletableFuture<?> endDelivered = commits.status.endDelivered;
    endDelivered.thenRun(calls().watcher.every(CallWatcher.PERIOD, this::onTimer));
    expirer = new Expirer(rules, storage.usualBatch(), clock, stalls, System::nanoTime, this);
    if (clock instanceof MeasuringClock measuring) {
      ClockReader reader =
          ClockReader.start(storage, setup.options().storeTimeout(), measuring.ages());
      expirer.start(); // only now, or a timer would not know that a reading is to come
      end().thenRun(reader::end);
      endDelivered.thenRun(
          calls().watcher.every(Duration.ofSeconds(1), measuring.ages()::saveLags));
      if (measuring.countsDowntime()) { // or the first request finds what has run out
        reader.awaitFirstAttempt();
        expirer.awaitOneRound(Duration.ofSeconds(2));
      }
    } else {
      expirer.start();
    }
  }

  private void onTimer() {
    commits.onTimer();
    if (stalls.anyTypeHasGrace()) {
      stalls.measure();
    }
  }

  private long heldUpMillis() {
    return commits.heldUpMillis();
  }

  /** Wraps a caller's operation, except a move's last commit, which must change no record. */
  <R> DraftOperation<R> ofCaller(DraftOperation<R> operation) {
    return operation instanceof SoleOperation ? operation : timed(stalls.measuringQueue(operation));
  }

  /** Lets the clock add its records to the operation's changes. */
  private <R> DraftOperation<R> timed(DraftOperation<R> operation) {
    return edit -> {
      R result = operation.perform(edit);
      edit.endWith(clock::afterOperation);
      return result;
    };
  }

  @Override
  public Records records() {
    return commits.status.registry().records();
  }

  @Override
  public <R> CompletableFuture<Outcome<R>> submit(DraftOperation<R> operation) {
    return commits.submitOwn(timed(operation));
  }

  @Override
  public int capacity() {
    return setup.options().queueCapacity();
  }

  @Override
  public CompletableFuture<?> end() {
    return commits.status.terminated;
  }

  @Override
  public ForeignCalls calls() {
    return setup.calls();
  }
}
