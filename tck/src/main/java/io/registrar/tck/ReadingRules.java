package io.registrar.tck;

import io.registrar.spi.Header;
import io.registrar.spi.Snapshot;
import io.registrar.spi.Storage;
import io.registrar.spi.StorageSession;
import io.registrar.tck.fault.Deadline;
import io.registrar.tck.fault.internal.TooLate;
import java.time.Duration;
import java.util.concurrent.Future;
import org.junit.jupiter.api.Assertions;

/** Rule 4.2: reads by non-leaders. */
interface ReadingRules extends RuleGroup {
  /** The minimum duration of the load: 100 commits per second, of 10 records each. */
  Duration LOAD = Duration.ofSeconds(2);

  /** The minimum number of reads during the load. */
  int READS = 5;

  /** A read that takes longer is starved by the commits, which are then stopped. */
  Duration LONGEST_READ = Duration.ofSeconds(5);

  @Rule(
      value = "4.2",
      expects = "a registry that was never written is read as version 0, empty header, no records",
      lookAt = "reads of a head that is not there yet")
  default void rule_4_2_anEmptyRegistryIsReadAsVersionZero() throws Exception {
    Storage storage = underTest().open();
    try (Snapshot snapshot = storage.read(RegistryUnderTest.timeout())) {
      Assertions.assertEquals(0, snapshot.epoch(), "the epoch before the first acquire");
      Assertions.assertEquals(
          Header.EMPTY, snapshot.header(), "the header before the first commit");
    }
    RegistryUnderTest.read(storage).mustBe(RegistryContents.EMPTY, "before the first acquire");
    StorageSession session = RegistryUnderTest.lead(storage);
    RegistryUnderTest.read(storage).mustBe(RegistryContents.EMPTY, "before the first commit");
    RegistryUnderTest.commit(session, Samples.put("a", "1"));
  }

  @Rule(
      value = "4.2",
      expects = "read() fences nobody, and sees each commit as soon as it is acknowledged",
      lookAt = "reads that acquire; reads from a cache")
  default void rule_4_2_readFencesNobodyAndIsNotStale() throws Exception {
    Storage storage = underTest().open();
    StorageSession session = RegistryUnderTest.lead(storage);
    RegistryContents expected = RegistryContents.EMPTY;
    for (int n = 1; n <= 50; n++) {
      expected = expected.afterCommitting(session, Samples.put("n" + n % 7, "value " + n));
      RegistryUnderTest.read(storage).mustBe(expected, "after commit " + n);
    }
    session.confirm(RegistryUnderTest.timeout());
  }

  @Rule(
      value = "4.2",
      expects = "read() and a session's snapshot (4.1) give each record once, across pages",
      lookAt =
          "the cursor between pages, which is kind and id together, whole and in the engine's order;"
              + " pages that are exactly full, end with a kind, or hold only deleted records")
  default void rule_4_2_manyRecordsAreReadWhole() throws Exception {
    new PageEdges(underTest()).byCount();
  }

  @Rule(
      value = "4.2",
      expects = "read() and a session's snapshot (4.1) give each record of 17 MiB once",
      lookAt =
          "pages that are limited by bytes: a short page is not the last, and the record that"
              + " reaches or crosses the limit belongs to exactly one page")
  default void rule_4_2_manyMegabytesAreReadWhole() throws Exception {
    new PageEdges(underTest()).byBytes();
  }

  @Rule(
      value = "4.2",
      expects =
          "read() is never a mixture, correctly labelled, and ends in bounded time,"
              + " while 100 commits a second of 10 records go on",
      lookAt = "reads in several steps without one version, and their retries under load")
  default void rule_4_2_readIsOneVersionWhileCommitsGoOn() throws Exception {
    Storage storage = underTest().open();
    try (Workers workers = new Workers()) {
      SteadyLoad load = new SteadyLoad(RegistryUnderTest.lead(storage), LONGEST_READ);
      Future<Integer> writer = workers.start(load);
      Deadline least = Deadline.after(LOAD);
      int reads = 0;
      Occurrences met = new Occurrences();
      while (!writer.isDone() && (reads < READS || met.areTooFew() || !least.hasPassed())) {
        int before = load.acknowledged();
        long began = System.nanoTime();
        load.readBegins();
        RegistryContents state = RegistryUnderTest.read(storage);
        Duration took = Duration.ofNanos(System.nanoTime() - began);
        int last = load.markers().last(state, "a read beside commits");
        Assertions.assertEquals(last, state.version(), "batch n is version n");
        Assertions.assertEquals(last, Markers.in(state).size(), "records of batches 1 to " + last);
        Assertions.assertTrue(last >= before, () -> "batch " + before + " had been acknowledged");
        TooLate.unless(
            !load.gaveUp() || took.compareTo(Deadline.scaled(LONGEST_READ)) < 0,
            () ->
                "a read ended after " + took + ", when " + load.acknowledged() + " commits ended");
        reads++;
        if (load.acknowledged() > before) {
          met.add();
        }
      }
      load.end();
      Workers.result(writer);
      met.requireAny("no commit ended during a read");
    }
  }
}
