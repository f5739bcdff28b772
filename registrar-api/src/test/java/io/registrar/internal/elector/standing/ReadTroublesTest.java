package io.registrar.internal.elector.standing;

import static org.assertj.core.api.Assertions.assertThat;

import io.registrar.internal.elector.standing.Standing.Phase;
import io.registrar.internal.elector.standing.Trouble.Kind;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** With which troubles a standby refuses current reads, and its watches admit that they stall. */
class ReadTroublesTest {
  @Test
  void aRegistryThatHasLeftOrWasRefusedIsNotRead() {
    assertThat(Stream.of(Kind.values()).filter(it -> standby(it).againstServing().isPresent()))
        .containsExactlyInAnyOrder(Kind.MOVED, Kind.REGISTRY_REFUSED);
  }

  @Test
  void aWatchIsNeverSilentAboutACopyThatDoesNotAdvance() {
    assertThat(Stream.of(Kind.values()).filter(it -> standby(it).againstFollowing().isPresent()))
        .containsExactlyInAnyOrder(
            Kind.ENDED,
            Kind.TERM_LOST,
            Kind.MOVED,
            Kind.REGISTRY_REFUSED,
            Kind.UNREADABLE,
            Kind.THREAD_ENDED,
            Kind.NOT_REACHED,
            Kind.OUTAGE,
            Kind.NO_COPY,
            Kind.STALE_COPY,
            Kind.STORAGE_CLOSED);
  }

  private static Standing standby(Kind trouble) {
    var rules = new Standing.Rules(Duration.ofSeconds(5), true);
    return new Standing(rules, Phase.STANDING_BY, List.of(trouble.of("")), false, false);
  }
}
