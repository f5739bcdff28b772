package io.registrar.tck;

import io.registrar.spi.Capability;
import io.registrar.spi.ChangeFeed;
import io.registrar.spi.HeadLookup;
import io.registrar.spi.Snapshot;
import io.registrar.spi.Storage;
import io.registrar.spi.StorageException;
import io.registrar.spi.StorageSession;
import io.registrar.tck.fault.ChildJvm;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.Assertions;

/** Rules 3 and 4 between processes. Most apply only to storages that declare SHARED. */
interface SharedRules extends RuleGroup {
  @Rule(
      value = "3.2",
      expects = "a holder stopped by SIGSTOP in the middle of its commits is fenced when it wakes",
      lookAt = "leases and clocks that stand in for the check of the epoch")
  default void rule_3_2_aHolderThatWakesAfterATakeoverIsFenced() throws Exception {
    underTest().requires(Capability.SHARED, "one process alone has the registry");
    Storage storage = underTest().open();
    StoppedHolders stopped =
        new StoppedHolders(RegistryUnderTest.timeout(), () -> RegistryUnderTest.lead(storage));
    boolean elects = storage.capabilities().contains(Capability.ELECTION);
    for (int round = 0; round < (elects ? 4 : 3) || stopped.needAnother(); round++) {
      try (ChildJvm holder = underTest().child()) {
        int from = Markers.in(RegistryUnderTest.read(storage)).size() + 1;
        TargetProcess.tell(holder, "open", "opened");
        // The lease comes last, because it may outlive its holder.
        if (elects && round >= 3) {
          TargetProcess.tell(holder, "campaign", "leads");
        }
        startStreaming(holder, from);
        holder.stop();
        StorageSession later = stopped.takeOver(holder::resume).orElse(null);
        if (later == null) {
          continue;
        }
        RegistryContents fence = RegistryUnderTest.read(storage);
        holder.resume();
        String end = holder.readLine();
        while (end.startsWith("committed ")) {
          // Acknowledged late, but committed before the takeover, or never.
          int n = Integer.parseInt(end.split(" ")[1]);
          Assertions.assertTrue(Markers.has(fence, n), "batch " + n + " was committed after it");
          end = holder.readLine();
        }
        String refusal = end;
        Assertions.assertTrue(
            refusal.startsWith("failed FencedException")
                || refusal.startsWith("failed CommitUnknownException"),
            () -> "it said: " + refusal);
        RegistryUnderTest.read(storage).mustBe(fence, "after the earlier holder woke");
        RegistryUnderTest.commit(
            later, new Markers(TargetProcess.SHARED_RECORDS).batch(Markers.in(fence).size() + 1));
      }
    }
    stopped.mustNotHaveBlocked();
  }

  @Rule(
      value = "3.2",
      expects =
          "the fence of a later process holds when that has ended: its session and its storage"
              + " closed in order, with or without a commit, or killed",
      lookAt =
          "a fence that is a lock, a lease or an ephemeral node of the later session, and what"
              + " close() gives back")
  default void rule_3_2_theFenceOutlivesTheLaterProcess() throws Exception {
    underTest().requires(Capability.SHARED, "one process alone has the registry");
    underTest().alsoUnderLease(this::theFenceOutlivesTheLaterProcess);
  }

  private void theFenceOutlivesTheLaterProcess(RegistryUnderTest registry) throws Exception {
    Storage storage = registry.open();
    Markers markers = new Markers(TargetProcess.SHARED_RECORDS);
    int last = 0;
    try (ChildJvm later = registry.child()) {
      for (String end : List.of("release, close", "commit, release, close", "close", "kill")) {
        StorageSession old = RegistryUnderTest.lead(storage);
        RegistryUnderTest.commit(old, markers.batch(++last));
        TargetProcess.tell(later, "open", "opened");
        TargetProcess.tell(later, "acquire", "acquired");
        for (String step : end.split(", ")) {
          last += step.equals("commit") ? 1 : 0;
          end(later, step, last);
        }
        RegistryContents before = RegistryUnderTest.read(storage);
        Assertions.assertEquals(last, markers.last(before, "after " + end), "the last batch");
        mustBeFenced(old, "after the later process had ended by " + end);
        RegistryUnderTest.read(storage).mustBe(before, "after the commit of a fenced session");
      }
    }
  }

  private static void end(ChildJvm later, String step, int last) throws Exception {
    switch (step) {
      case "kill" -> later.kill();
      case "commit" -> TargetProcess.tell(later, "commit " + last, "committed " + last);
      default -> TargetProcess.tell(later, step, step);
    }
  }

  private static void mustBeFenced(StorageSession old, String when) {
    ExpectedFailures.fencedCommit(old, "a commit of the earlier session, " + when);
    ExpectedFailures.fencedConfirm(old, "confirm of the earlier session, " + when);
  }

  @Rule(
      value = "4.2",
      expects = "read() holds every commit that another process has had acknowledged before",
      lookAt = "reads from a cache, or from a replica that lags behind")
  default void rule_4_2_readSeesTheCommitsOfOtherProcesses() throws Exception {
    underTest().requires(Capability.SHARED, "one process alone has the registry");
    Storage unwrapped = underTest().openUnwrapped();
    Storage storage = underTest().steady(unwrapped);
    try (ChildJvm writer = underTest().child()) {
      TargetProcess.tell(writer, "open", "opened");
      TargetProcess.tell(writer, "acquire", "acquired");
      for (int n = 1; n <= 50; n++) {
        writer.send("commit " + n);
        writer.await("committed " + n);
        if (n % 5 == 0 && unwrapped.headLookup().isPresent()) {
          headMustBeCurrent(
              unwrapped.headLookup().orElseThrow(), storage, "another process's commit");
        }
        RegistryContents state = RegistryUnderTest.read(storage);
        Assertions.assertTrue(Markers.has(state, n), "commit " + n + " was acknowledged before");
      }
    }
  }

  @Rule(
      value = "4.2",
      expects = "readHead() is as current as read(), also after an acquire alone; it fences nobody",
      lookAt = "a head that is cached, or refreshed only by a feed or when the version changes")
  default void rule_4_2_readHeadFollowsEveryAcquireAndCommit() throws Exception {
    Storage own = underTest().openUnwrapped();
    HeadLookup lookup =
        own.headLookup().orElseThrow(() -> new NotApplicable("HeadLookup is not implemented"));
    Storage storage = underTest().steady(own);
    Storage other = own.capabilities().contains(Capability.SHARED) ? underTest().open() : storage;
    List<Storage> writers = List.of(other, other, storage, other);
    long version = 0;
    for (Storage writer : writers) {
      version = headMustFollow(writer, lookup, storage, "");
    }
    for (FeedKind kind : FeedKind.of(own)) { // as on a standby
      try (ChangeFeed feed = kind.open(own, version)) {
        for (Storage writer : writers) {
          version = headMustFollow(writer, lookup, storage, ", while a feed is open");
          // Some feeds begin their work only when they are first asked.
          Duration timeout = RegistryUnderTest.timeout();
          RetryBudget.with("next", timeout, () -> feed.next(timeout));
        }
      }
    }
  }

  /** Acquires and commits, and returns the new version. */
  private static long headMustFollow(
      Storage writer, HeadLookup lookup, Storage storage, String when) throws StorageException {
    StorageSession session = RegistryUnderTest.lead(writer);
    headMustBeCurrent(lookup, storage, "an acquire without a commit" + when);
    long version = RegistryUnderTest.commit(session, Samples.puts(1, "epoch " + session.epoch()));
    headMustBeCurrent(lookup, storage, "a commit" + when);
    return version;
  }

  @Rule(
      value = "3.4",
      expects =
          "of two processes that race to acquire and commit, each commit is one version's, and"
              + " none is lost",
      lookAt = "the atomic step of acquire and of commit: check and write must be one")
  default void rule_3_4_twoProcessesRaceToAcquireAndCommit() throws Exception {
    underTest().requires(Capability.SHARED, "one process alone has the registry");
    boolean elects = underTest().capabilities().contains(Capability.ELECTION);
    int each = 0;
    boolean met = false;
    SortedMap<Long, Integer> acknowledged = new TreeMap<>();
    try (ChildJvm odd = underTest().child();
        ChildJvm even = underTest().child()) {
      for (ChildJvm child : List.of(odd, even)) {
        TargetProcess.tell(child, "open", "opened");
      }
      mustFence(even, odd);
      mustFence(odd, even);
      // One process may finish before the other begins, and the race is then run again.
      while (!met && each < 200) {
        met = race(odd, even, each, 40, acknowledged);
        each += 40;
      }
      if (elects) {
        TargetProcess.tell(odd, "campaign", "leads");
        mustFence(even, odd);
        met |= race(odd, even, each, 10, acknowledged);
        each += 10;
      }
    }
    RegistryContents state = RegistryUnderTest.read(underTest().open());
    new Markers(TargetProcess.SHARED_RECORDS).last(state, "after the race");
    Assertions.assertEquals(2 * each, state.version(), "the version after the race");
    Assertions.assertEquals(2 * each, Markers.in(state).size(), "batches that are there");
    Assertions.assertEquals(2 * each, acknowledged.size(), "versions that were acknowledged");
    int last = java.util.Objects.requireNonNull(acknowledged.get(acknowledged.lastKey()));
    Assertions.assertEquals(
        Integer.toString(last),
        new String(state.header().bytes(), StandardCharsets.UTF_8),
        "the last batch's header");
    if (!met) {
      throw NotApplicable.notDecided("neither process ever overtook the other");
    }
  }

  /** Has each process commit {@code count} more batches; returns whether one was overtaken. */
  private static boolean race(
      ChildJvm odd, ChildJvm even, int done, int count, Map<Long, Integer> acknowledged)
      throws Exception {
    odd.send("race " + (2 * done + 1) + " " + count);
    even.send("race " + (2 * done + 2) + " " + count);
    boolean oddOvertaken = collect(odd, acknowledged);
    return collect(even, acknowledged) || oddOvertaken;
  }

  /** Forces the order of the two acquires, which a race might never produce. */
  private static void mustFence(ChildJvm later, ChildJvm earlier) throws Exception {
    for (ChildJvm child : List.of(earlier, later)) {
      TargetProcess.tell(child, "acquire", "acquired");
    }
    for (String call : List.of("commit 1", "confirm")) {
      earlier.send(call);
      String refusal = earlier.readLine();
      Assertions.assertTrue(
          refusal.startsWith("failed FencedException"),
          () -> call + ", once another process had acquired, ended: " + refusal);
    }
  }

  /** Returns whether the other process has overtaken this one. */
  private static boolean collect(ChildJvm child, Map<Long, Integer> acknowledged) throws Exception {
    boolean overtaken = false;
    for (String line = child.readLine(); !line.equals("arrived"); line = child.readLine()) {
      String[] words = line.split(" ");
      if (words[0].equals("committed")) {
        Integer other = acknowledged.put(Long.parseLong(words[2]), Integer.parseInt(words[1]));
        Assertions.assertNull(other, "version " + words[2] + " was given to two batches");
      } else {
        Assertions.assertEquals("overtaken", words[0], line);
        overtaken = true;
      }
    }
    return overtaken;
  }

  private static void startStreaming(ChildJvm holder, int from) throws Exception {
    TargetProcess.tell(holder, "acquire", "acquired");
    holder.send("hold " + from);
    for (int n = from; n < from + 10; n++) {
      holder.await("committed " + n);
    }
  }

  /** The head is read first, because a full read might refresh a cache. */
  private static void headMustBeCurrent(HeadLookup lookup, Storage storage, String after)
      throws StorageException {
    Duration timeout = RegistryUnderTest.timeout();
    HeadLookup.Head head = RetryBudget.with("read", timeout, () -> lookup.readHead(timeout));
    try (Snapshot current = storage.read(timeout)) {
      Assertions.assertEquals(
          new HeadLookup.Head(current.version(), current.epoch(), current.header()),
          head,
          "readHead() after " + after);
    }
  }
}
