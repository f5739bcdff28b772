package io.registrar.tck;

import io.registrar.spi.Batch;
import io.registrar.spi.Candidate;
import io.registrar.spi.Capability;
import io.registrar.spi.Election;
import io.registrar.spi.HeadLookup;
import io.registrar.spi.Header;
import io.registrar.spi.Storage;
import io.registrar.spi.StorageException;
import io.registrar.spi.StorageSession;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Assertions;

/** Rule 6.5 for what a registry has beside its records: its head, its feeds and its election. */
interface IsolationRules extends RuleGroup {
  @Rule(
      value = "6.5",
      expects = "each registry has its own epochs, versions, header and feeds",
      lookAt = "a journal, a notification channel or a cached head without the registry's name")
  default void rule_6_5_headsAndFeedsAreSeparate() throws Exception {
    List<Storage> storages = neighbours();
    List<FeedReplay> replays = new ArrayList<>();
    List<StorageSession> sessions = new ArrayList<>();
    for (Storage own : storages) {
      replays.add(new FeedReplay());
      sessions.add(RegistryUnderTest.lead(underTest().steady(own)));
    }
    // Commit round-robin, so that the registries have equal versions but different contents.
    for (int n = 0; n < 3 * storages.size(); n++) {
      int whose = n % storages.size();
      Batch batch =
          Batch.of(Header.of(Samples.bytes(8, n)))
              .put(Samples.key("only " + n), Samples.bytes(8, n))
              .put(Samples.key("everywhere"), Samples.bytes(8, n))
              .build();
      replays.get(whose).commit(sessions.get(whose), batch);
    }
    for (int whose = 0; whose < storages.size(); whose++) {
      mustShowItsOwn(storages.get(whose), replays.get(whose), sessions.get(whose).epoch());
    }
  }

  @Rule(
      value = "6.5",
      expects = "each registry has its own leader, whatever the candidates of another do",
      lookAt = "a lease, lock or election node without the registry's name")
  default void rule_6_5_electionsAreSeparate() throws Exception {
    underTest().requires(Capability.ELECTION, "there are no candidates");
    List<Election> elections = new ArrayList<>();
    for (Storage storage : neighbours()) {
      elections.add(storage.election());
    }
    ElectedCandidate.mustKeepTheLead(
        "when the leader of another registry resigned", () -> leadSideBySide(elections));
  }

  private static boolean leadSideBySide(List<Election> elections) throws Exception {
    Duration timeout = RegistryUnderTest.timeout();
    List<ElectedCandidate> leaders = new ArrayList<>();
    try {
      for (Election election : elections) {
        Optional<Candidate> told =
            RetryBudget.with("leader", timeout, () -> election.leader(timeout));
        Assertions.assertTrue(
            leaders.stream().noneMatch(other -> told.equals(Optional.of(other.candidate()))),
            "the leader of another registry is told as this one's: " + told);
        // Use the same candidate id everywhere, like a host that runs one master per registry.
        String address = "http://127.0.0.1:" + (leaders.size() + 1);
        leaders.add(ElectedCandidate.of(election, new Candidate("master", address)));
      }
      leaders.get(0).close();
      boolean kept = !leaders.get(1).leadership().awaitEnd(ElectionRules.A_MOMENT);
      for (int n = 1; n < leaders.size(); n++) {
        leaders.get(n).mustBeKnownTo(elections.get(n));
        kept &= !leaders.get(n).leadership().awaitEnd(Duration.ZERO);
      }
      return kept;
    } finally {
      leaders.forEach(ElectedCandidate::close);
    }
  }

  private void mustShowItsOwn(Storage own, FeedReplay replay, long epoch) throws Exception {
    RegistryUnderTest.read(underTest().steady(own))
        .mustBe(replay.latest(), "a registry beside others");
    if (own.headLookup().isPresent()) {
      Duration timeout = RegistryUnderTest.timeout();
      Assertions.assertEquals(
          new HeadLookup.Head(replay.version(), epoch, replay.latest().header()),
          RetryBudget.with(
              "readHead", timeout, () -> own.headLookup().orElseThrow().readHead(timeout)),
          "the head of a registry beside others");
    }
    for (FeedKind kind : FeedKind.of(own)) {
      try (MergedFollower follower = MergedFollower.of(kind, own, 0)) {
        follower.mustKeepUp(replay, "the feed of a registry beside others");
      }
    }
  }

  /**
   * Opens registries whose names start with the target's, since other tests may share the engine.
   */
  private List<Storage> neighbours() throws StorageException {
    StorageTarget target = underTest().target();
    String name = target.registry().text();
    String stem = name.substring(Math.max(0, name.length() - 56));
    List<Storage> storages = new ArrayList<>();
    for (String ending : List.of("a", "A", "a.b", "a_b")) {
      storages.add(underTest().openUnwrapped(target.named(stem + ending)));
    }
    return storages;
  }
}
