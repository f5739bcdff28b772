package io.registrar.tck;

import io.registrar.spi.Capability;
import io.registrar.spi.IncompatibleException;
import io.registrar.spi.Storage;
import io.registrar.tck.history.PatientOpen;
import io.registrar.tck.network.Fate;
import io.registrar.tck.network.FaultEnumeration;
import io.registrar.tck.network.HookFailed;
import io.registrar.tck.network.ProxiedEngine;
import io.registrar.tck.network.SpiCall;
import io.registrar.tck.report.TckReport;
import java.util.EnumSet;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Timeout;

/** Rules 7.3 and 7.4 on engines that a test has to itself: one restarts, and others are unsafe. */
interface EngineRules extends RuleGroup {
  @Timeout(value = 6, unit = TimeUnit.HOURS, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
  @Rule(
      value = "7.3",
      expects =
          "a restart of the engine, before or during a call, loses nothing that was acknowledged, and an open storage works again with its feeds and its election",
      lookAt =
          "what the engine keeps only in memory, such as loaded scripts, prepared statements, watches and sessions; each must be set up again")
  default void rule_7_3_aStorageOutlivesARestartOfItsEngine() throws Exception {
    // The report needs the storage's capabilities to list this test as not tested.
    underTest().open().close();
    Callable<? extends Faults.RestartableEngine> start =
        underTest().offered(Faults.RESTARTS, TckReport.NO_RESTART);
    Faults.Detour detour = underTest().offeredConnection().detour();
    try (WatchedEngine engine = new WatchedEngine(start.call())) {
      StorageTarget target = engine.target(underTest().directory("restarted"));
      Set<SpiCall> calls;
      try (Storage storage = PatientOpen.of(target)) {
        calls = callsOf(storage);
      }
      ProxiedEngine proxied =
          new ProxiedEngine(
              target,
              () -> {
                throw new IllegalStateException("no trial with a restart makes a first open");
              },
              engine.address(),
              detour,
              Optional.empty(),
              Optional.empty());
      // A restart cuts every connection, so no request can be held until after it.
      Set<Fate> faults = EnumSet.of(Fate.REPLY_WAITS, Fate.REQUEST_LOST, Fate.REPLY_LOST);
      FaultEnumeration enumeration =
          new FaultEnumeration(
              proxied, HistoryRules.SEED, ConnectionRules.time(), Optional.of(engine));
      underTest().found("restarts of the engine", enumeration.run(calls, faults));
      underTest().found("faults injected around restarts", enumeration.injected());
      underTest().found("restarts that happened", engine.mustHaveRestarted(target));
    }
  }

  @Rule(
      value = "7.4",
      expects = "open refuses an engine whose settings would break the contract, and says why",
      lookAt = "the settings that open() asks the engine for; it must throw IncompatibleException")
  default void rule_7_4_anUnsafeEngineIsRefused() throws Exception {
    Faults.UnsafeTargets targets =
        underTest().offered(Faults.UNSAFE, "the backend offers no unsafe target");
    AtomicInteger refused = new AtomicInteger();
    targets.offer(
        underTest().directory("unsafe"),
        target -> {
          // The first open may have left something behind that lets the second skip its check.
          for (String which : new String[] {"the first", "the second"}) {
            ExpectedFailures.refused(
                IncompatibleException.class,
                which + " open of unsafe target number " + (refused.get() + 1),
                () -> PatientOpen.of(target).close());
          }
          refused.incrementAndGet();
        });
    underTest().found("unsafe targets refused", refused.toString());
    if (refused.get() == 0) {
      throw new HookFailed("withUnsafeTargets", "passed no target to its check; pass at least one");
    }
  }

  private static Set<SpiCall> callsOf(Storage storage) {
    Set<SpiCall> calls =
        EnumSet.of(
            SpiCall.OPEN, SpiCall.ACQUIRE, SpiCall.COMMIT, SpiCall.CONFIRM, SpiCall.READ_PAGES);
    if (storage.capabilities().contains(Capability.CHANGES)) {
      calls.add(SpiCall.FEED_LIVE);
    }
    if (storage.mergedFeed().isPresent()) {
      calls.add(SpiCall.MERGED_LIVE);
    }
    if (storage.capabilities().contains(Capability.ELECTION)) {
      calls.addAll(EnumSet.of(SpiCall.CAMPAIGN, SpiCall.RENEWAL, SpiCall.RESIGN));
    }
    return calls;
  }
}
