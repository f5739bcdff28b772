package io.registrar.jdbc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.registrar.jdbc.internal.HeadRow;
import io.registrar.jdbc.internal.ServerState;
import io.registrar.jdbc.internal.UnfitServerException;
import io.registrar.jdbc.internal.UnfitServerException.Reason;
import io.registrar.spi.Header;
import io.registrar.spi.Limits;
import io.registrar.spi.OptionSpelling;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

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

  private static void assertRefused(ServerIdentityGuard guard, ServerState server, Reason reason) {
    assertThatThrownBy(() -> guard.require(server))
        .isInstanceOfSatisfying(
            UnfitServerException.class, e -> assertThat(e.reason()).isEqualTo(reason));
  }

  private static HeadRow head(long systemId, int timeline) {
    return new HeadRow(1, 1, 0, Header.EMPTY, systemId, timeline);
  }

  private static ServerState server(long systemId, int timeline) {
    return new ServerState(
        systemId,
        timeline,
        "public",
        "registrar",
        Limits.LEAST,
        Optional.empty(),
        false,
        List.of());
  }
}
