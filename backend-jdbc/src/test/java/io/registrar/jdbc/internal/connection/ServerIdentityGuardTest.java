package io.registrar.jdbc.internal.connection;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.registrar.internal.base.backend.ReplaceableServer;
import io.registrar.jdbc.internal.HeadRow;
import io.registrar.jdbc.internal.ServerReplacements;
import io.registrar.jdbc.internal.ServerState;
import io.registrar.jdbc.internal.UnfitServerException;
import io.registrar.jdbc.internal.UnfitServerException.Reason;
import io.registrar.spi.Header;
import io.registrar.spi.Limits;
import io.registrar.spi.OptionSpelling;
import java.sql.Connection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Which server the registry may be on, by system identifier and timeline; 0 is "not said". */
class ServerIdentityGuardTest {
  private final ServerIdentityGuard guard =
      new ServerIdentityGuard("registry", Optional.empty(), OptionSpelling.FLAGS, Optional.empty());

  @Test
  void aHigherTimelineIsAPromotionAndALowerOneOldHistory() throws Exception {
    guard.expect(head(7, 2), server(7, 2));
    guard.require(server(7, 3));
    assertThat(guard.gauges()).containsEntry("timeline", 3L).containsEntry("timeline_changes", 1L);
    assertRefused(guard, server(7, 2), Reason.REPLACED);
    assertRefused(guard, server(8, 3), Reason.OTHER_SYSTEM);
    guard.require(server(7, 3));
  }

  @Test
  void aHeadThatWasWrittenOnALaterTimelineIsNotLedOnAnEarlierOne() {
    assertThatThrownBy(() -> guard.expect(head(7, 3), server(7, 2)))
        .hasMessageContaining("timeline 2")
        .hasMessageContaining("timeline 3")
        .hasMessageContaining("--jdbc_accept_system=7");
  }

  @Test
  void timelineSeenBeforeARestartCounts() throws Exception {
    guard.expect(head(7, 2), server(7, 2));
    guard.recall(Map.of("system_id", 7L, "timeline", 4L));
    assertThat(guard.isReplaced(server(7, 2))).isTrue();
    assertRefused(guard, server(7, 3), Reason.REPLACED);
    guard.require(server(7, 4));
    guard.recall(Map.of("system_id", 7L, "timeline", 1L));
    assertThat(guard.toRemember()).isEqualTo(Map.of("system_id", 7L, "timeline", 4L));
  }

  /** An upgrade to a new major version begins a new system at timeline 1. */
  @Test
  void timelineOfAnotherSystemIsIgnored() throws Exception {
    guard.expect(head(8, 1), server(8, 1));
    guard.recall(Map.of("system_id", 7L, "timeline", 4L));
    guard.require(server(8, 1));
    assertThat(guard.toRemember()).isEqualTo(Map.of("system_id", 8L, "timeline", 1L));
  }

  @Test
  void anAcceptedSystemBeginsAnew() throws Exception {
    ServerIdentityGuard accepting =
        new ServerIdentityGuard(
            "registry", Optional.of(7L), OptionSpelling.FLAGS, Optional.empty());
    accepting.expect(head(7, 4), server(7, 2));
    accepting.recall(Map.of("system_id", 7L, "timeline", 4L));
    accepting.require(server(7, 2));
    assertThat(accepting.toRemember()).containsEntry("timeline", 2L);
    accepting.require(server(7, 3));
    assertRefused(accepting, server(7, 2), Reason.REPLACED);
  }

  @Test
  void missingIdentityDoesNotRejectAServer() throws Exception {
    guard.expect(head(7, 3), server(0, 0));
    guard.require(server(7, 0));
    guard.require(server(0, 3));
    assertRefused(guard, server(0, 2), Reason.REPLACED);
    ServerIdentityGuard silent =
        new ServerIdentityGuard(
            "registry", Optional.empty(), OptionSpelling.FLAGS, Optional.empty());
    silent.expect(head(0, 0), server(0, 0));
    assertThat(silent.toRemember()).isEmpty();
    assertThat(silent.isKnown(server(0, 0))).isTrue();
  }

  @Test
  void amongSeveralPrimariesTheOneOfTheExpectedSystemAndTheHighestTimelineIsPreferred()
      throws Exception {
    assertThat(guard.prefers(server(7, 3), server(7, 2))).isTrue();
    assertThat(guard.prefers(server(7, 2), server(7, 2))).as("the order counts").isFalse();
    assertThat(guard.prefers(server(8, 9), server(7, 2))).as("the order counts").isFalse();
    ServerIdentityGuard accepting =
        new ServerIdentityGuard(
            "registry", Optional.of(8L), OptionSpelling.FLAGS, Optional.empty());
    assertThat(accepting.prefers(server(8, 1), server(7, 2))).isTrue();
    guard.expect(head(7, 2), server(7, 2));
    assertThat(guard.prefers(server(7, 2), server(8, 9))).isTrue();
    assertThat(guard.prefers(server(8, 9), server(7, 2))).isFalse();
  }

  @Test
  void aCopyOnAnotherSystemIsRefusedUnlessThatOneWasAccepted() throws Exception {
    for (Optional<Long> accepted : List.of(Optional.<Long>empty(), Optional.of(9L))) {
      var starting =
          new ServerIdentityGuard("registry", accepted, OptionSpelling.FLAGS, Optional.empty());
      assertThatThrownBy(() -> starting.expect(head(7, 2), server(8, 2)))
          .message()
          .containsSubsequence(
              "was last written on the system 7", "First check the URL", "on purpose");
    }
    assertThatThrownBy(() -> following().expect(head(7, 2), server(8, 2)))
        .isInstanceOfSatisfying(
            UnfitServerException.class, e -> assertThat(e.reason()).isEqualTo(Reason.UNACCEPTED));

    var accepting =
        new ServerIdentityGuard(
            "registry", Optional.of(8L), OptionSpelling.FLAGS, Optional.empty());
    accepting.expect(head(7, 2), server(8, 2));
    assertRefused(accepting, server(7, 2), Reason.OTHER_SYSTEM);
  }

  @Test
  void aHeadThatNamesNoServerIsBoundToTheOneThatItWasFoundOn() throws Exception {
    guard.expect(head(0, 0), server(7, 3));
    assertRefused(guard, server(8, 3), Reason.OTHER_SYSTEM);
    assertRefused(guard, server(7, 2), Reason.REPLACED);
  }

  @Test
  void onlyAClaimedPrimaryOfTheSameSystemReplacesTheKnownOne() throws Exception {
    guard.expect(head(7, 2), server(7, 2));
    for (ServerState other : List.of(server(8, 3), standby(7, 3), unclaimed(7, 3), server(7, 1))) {
      guard.notice(other);
      assertThat(guard.toRemember()).as("%s", other).containsEntry("timeline", 2L);
    }
    assertThat(guard.isKnown(server(7, 1))).isFalse();
    assertRefused(guard, standby(7, 2), Reason.NOT_PRIMARY);
  }

  @Test
  void onOneTimelineTheClaimedPrimaryIsPreferred() {
    assertThat(guard.prefers(server(7, 2), unclaimed(7, 2))).isTrue();
    assertThat(guard.prefers(unclaimed(7, 2), server(7, 2))).isFalse();
    assertThat(guard.prefers(unclaimed(7, 2), unclaimed(7, 2))).isFalse();
    assertThat(guard.prefers(server(7, 1), server(7, 2))).isFalse();
    assertThat(guard.prefers(server(7, 1), server(ServerState.NO_TABLES, 0))).isTrue();
  }

  /** A copy of the successor has the same record of the acceptance. */
  @Test
  void onlyTheAcceptedPrimaryIsFollowedAndThenForGood() throws Exception {
    ServerIdentityGuard master = following();
    master.expect(head(7, 5), server(7, 5));
    for (ServerState other : List.of(server(9, 2), standby(8, 2))) {
      master.followAcceptance(other, null);
      assertThat(master.isReplaced(server(7, 5))).as("after %s", other).isFalse();
      assertRefused(master, server(other.systemId(), 5), Reason.REPLACED);
    }

    master.followAcceptance(server(8, 2), null);

    assertThat(master.isReplaced(server(7, 5))).isTrue();
    assertRefused(master, server(8, 1), Reason.REPLACED);
    master.require(server(8, 2));
  }

  @ParameterizedTest
  @CsvSource({"true, 8", "false, 7"})
  void onlyAMasterThatReopensKeepsItsSystem(boolean running, long system) throws Exception {
    Map<String, Long> seen = new HashMap<>(Map.of("system_id", 8L, "timeline", 2L));
    if (running) {
      seen.put(ReplaceableServer.STILL_RUNNING, 1L);
    }
    ServerIdentityGuard master = following();
    master.expect(head(7, 5), server(7, 5));
    master.recall(seen);
    assertThat(master.toRemember())
        .isEqualTo(Map.of("system_id", system, "timeline", running ? 2L : 5L));
  }

  /** In its database, the system 8 was accepted on timeline 2 as the successor of 7. */
  private static ServerIdentityGuard following() {
    ServerReplacements accepted =
        new ServerReplacements() {
          @Override
          public List<Successor> of(long old, Connection connection) {
            return old == 7 ? List.of(new Successor(8, 2)) : List.of();
          }

          @Override
          public Optional<Long> lastWrittenOn(Connection connection) {
            return Optional.of(8L);
          }

          @Override
          public boolean record(long old, Successor next, Connection connection) {
            throw new UnsupportedOperationException();
          }
        };
    return new ServerIdentityGuard(
        "registry", Optional.empty(), OptionSpelling.FLAGS, Optional.of(accepted));
  }

  private static void assertRefused(ServerIdentityGuard guard, ServerState server, Reason reason) {
    assertThatThrownBy(() -> guard.require(server))
        .isInstanceOfSatisfying(
            UnfitServerException.class, e -> assertThat(e.reason()).isEqualTo(reason));
  }

  private static HeadRow head(long systemId, int timeline) {
    return new HeadRow(1, 1, 0, Header.EMPTY, systemId, timeline);
  }

  private static ServerState server(long systemId, int timeline) {
    return server(systemId, timeline, Optional.empty(), false);
  }

  private static ServerState standby(long systemId, int timeline) {
    var objection = new UnfitServerException(Reason.NOT_PRIMARY, "it is a standby");
    return server(systemId, timeline, Optional.of(objection), false);
  }

  private static ServerState unclaimed(long systemId, int timeline) {
    return server(systemId, timeline, Optional.empty(), true);
  }

  private static ServerState server(
      long systemId, int timeline, Optional<UnfitServerException> objection, boolean unclaimed) {
    return new ServerState(
        systemId, timeline, "public", "registrar", Limits.LEAST, objection, unclaimed, List.of());
  }
}
