package io.registrar.tck;

import static io.registrar.tck.RegistryUnderTest.commit;
import static io.registrar.tck.RegistryUnderTest.lead;
import static io.registrar.tck.RegistryUnderTest.read;
import static io.registrar.tck.RegistryUnderTest.timeout;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.registrar.spi.Capability;
import io.registrar.spi.RecordKey;
import io.registrar.spi.Storage;
import io.registrar.spi.StorageException;
import io.registrar.spi.StorageProvider;
import io.registrar.spi.StorageSession;
import io.registrar.spi.StorageSettings;
import io.registrar.tck.fault.Deadline;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;

/** Rule 11: the methods that a storage or its provider need not implement. */
interface OptionalRules extends RuleGroup {
  @Rule(
      value = "11",
      expects = "upgrade(), repeated or refused, changes no record or version, and fences nobody",
      lookAt = "Storage.upgrade(): what it copies, and whether it acquires or commits")
  default void rule_11_upgradeChangesNothingAndFencesNobody() throws Exception {
    Storage storage = underTest().open();
    Storage other = has(Capability.SHARED) ? underTest().open() : storage;
    commit(lead(storage), Samples.puts(1100, "more than a page"));
    StorageSession session = lead(other);
    commit(session, Samples.put(new RecordKey("other", "empty"), new byte[0]));
    for (int level : new int[] {1, 2, 2, 3}) {
      harmless(storage, session, "upgrade " + level, () -> storage.upgrade(level, timeout()));
    }
    RegistryContents before = read(storage);
    List.of(other, storage).forEach(Storage::close);
    if (has(Capability.DURABLE)) {
      read(underTest().open()).mustBe(before, "reopened after upgrade");
    }
  }

  @Rule(
      value = "11",
      expects = "recall() accepts what toRemember() gave at any earlier time, and unknown names",
      lookAt = "Storage.recall(): a current engine is taken for a stale copy; toRemember()")
  default void rule_11_whatWasRememberedIsRecalled() throws Exception {
    underTest().requires(Capability.DURABLE, "no witness is kept");
    Storage first = underTest().open();
    commit(lead(first), Samples.put("a", "remembered"));
    Map<String, Long> early = named("toRemember()", first.toRemember());
    commit(lead(first), Samples.put("b", "remembered"));
    RegistryContents before = read(first);
    first.close();
    Map<String, Long> last = named("toRemember() after close", first.toRemember());
    Storage again = underTest().open();
    for (Map<String, Long> memory : List.of(last, early, Map.of("of_another_release", 7L), last)) {
      again.recall(memory);
      read(again).mustBe(before, "after recall of " + memory);
    }
    assertEquals(before.version() + 1, commit(lead(again), Samples.put("c", "recalled")));
  }

  @Rule(
      value = "11",
      expects = "clockElsewhere() is empty or another machine's running clock, and changes nothing",
      lookAt = "Storage.clockElsewhere(): units, time zones, caches; or set the engine's clock")
  default void rule_11_theClockElsewhereIsAnotherMachines() throws Exception {
    Storage storage = underTest().open();
    RetryBudget.Call<Optional<Instant>> once = () -> storage.clockElsewhere(timeout());
    Callable<Optional<Instant>> clock = () -> RetryBudget.with("clockElsewhere", timeout(), once);
    harmless(storage, lead(storage), "clockElsewhere", once::make);
    Instant now = Instant.now().minusMillis(1);
    Instant told = clock.call().orElse(null);
    if (told != null) {
      boolean ours = told.isAfter(now) && !told.isAfter(Instant.now());
      boolean remote = has(Capability.SHARED) || !options().isEmpty();
      remote &= Faults.CONNECTION.in(underTest().faults()).isEmpty();
      assertTrue(remote || !ours, "it gave this machine's own clock");
      // The tolerance of ten minutes is small enough to catch any time zone error.
      assertTrue(Duration.between(now, told).abs().toMinutes() < 10, told + " was given at " + now);
      Deadline.after(Duration.ofSeconds(5))
          .await(
              "the clock moves on from " + told,
              () -> !assertDoesNotThrow(() -> clock.call()).equals(Optional.of(told)));
    }
  }

  @Rule(
      value = "11",
      expects = "gauges have fixed, valid names; certificates name options; no member is older",
      lookAt = "Storage.gauges(), certificates(), warnings() and olderMembers()")
  default void rule_11_theStorageDescribesItself() throws Exception {
    Storage storage = underTest().open();
    Map<String, Long> first = named("gauges()", storage.gauges());
    commit(lead(storage), Samples.put("a", "measured"));
    assertEquals(first.keySet(), storage.gauges().keySet(), "the names of gauges()");
    Map<String, Instant> files = Map.copyOf(storage.certificates());
    assertTrue(options().containsAll(files.keySet()), "not keyed by options: " + files);
    assertTrue(storage.warnings().stream().noneMatch(String::isBlank), "a warning is blank");
    Deadline.after(Duration.ofSeconds(5))
        .await("olderMembers() lists none of this release", () -> storage.olderMembers().isEmpty());
    storage.close();
    named("gauges() after close", storage.gauges());
  }

  @Rule(
      value = "11",
      expects = "mayHoldRegistry() and checkTarget() create nothing, and a registry is not denied",
      lookAt = "StorageProvider.mayHoldRegistry() and checkTarget()")
  default void rule_11_theProviderLooksWithoutOpening() throws Exception {
    StorageTarget at = underTest().target();
    StorageProvider provider = at.newProvider();
    var settings = StorageSettings.read(provider, at.registry(), at.workDirectory(), at.options());
    List<String> before = List.of(at.workDirectory().toFile().list());
    provider.mayHoldRegistry(settings);
    mayRefuse("checkTarget", () -> provider.checkTarget(settings));
    assertEquals(before, List.of(at.workDirectory().toFile().list()), "the work directory");
    Storage storage = underTest().open();
    harmless(storage, lead(storage), "checkTarget", () -> provider.checkTarget(settings));
    harmless(storage, lead(storage), "mayHoldRegistry", () -> provider.mayHoldRegistry(settings));
    storage.close();
    var method = provider.getClass().getMethod("mayHoldRegistry", StorageSettings.class);
    boolean mustKnow = !method.isDefault() && has(Capability.DURABLE);
    assertTrue(!mustKnow || provider.mayHoldRegistry(settings), "a written registry is denied");
  }

  private static void harmless(
      Storage storage, StorageSession session, String what, ExpectedFailures.Call call)
      throws StorageException {
    RegistryContents before = read(storage);
    mayRefuse(what, call);
    read(storage).mustBe(before, "after " + what);
    long next = commit(session, Samples.put("after", what));
    assertEquals(before.version() + 1, next, "the next version after " + what);
  }

  private static void mayRefuse(String what, ExpectedFailures.Call call) {
    try {
      call.make();
    } catch (StorageException e) {
      assertTrue(String.valueOf(e.getMessage()).contains(" "), what + " refused without a reason");
    }
  }

  private static Map<String, Long> named(String what, Map<String, Long> numbers) {
    numbers.keySet().forEach(it -> assertTrue(it.matches("[a-z][a-z0-9_]*"), what + " has " + it));
    return Map.copyOf(numbers);
  }

  private boolean has(Capability capability) throws StorageException {
    return underTest().capabilities().contains(capability);
  }

  private List<String> options() {
    return underTest().target().newProvider().options().stream().map(it -> it.name()).toList();
  }
}
