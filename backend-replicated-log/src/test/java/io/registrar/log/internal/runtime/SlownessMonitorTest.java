package io.registrar.log.internal.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import io.registrar.log.internal.runtime.loop.DiskDelay;
import io.registrar.log.internal.transport.PeerState;
import io.registrar.log.node.Pace;
import io.registrar.log.paxos.MemberId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** What member 1 says of its disk and links, with the default election timeout of a second. */
class SlownessMonitorTest {
  private static final long SECOND = Duration.ofSeconds(1).toNanos();

  private final DiskDelay disk = new DiskDelay();
  private final Map<MemberId, PeerState> links = new HashMap<>();
  private final List<MemberId> holdingBack = new ArrayList<>();
  private final SlownessMonitor parts =
      new SlownessMonitor(
          new MemberId(1), Pace.DEFAULT, disk, () -> links, () -> holdingBack, name -> "--" + name);

  @Test
  void aWriteThatHangsIsNamedBeforeItEnds() {
    disk.begin(System.nanoTime() - 3 * SECOND);

    assertThat(parts.describe())
        .singleElement()
        .asString()
        .startsWith("the disk of member 1 is slow");
  }

  @Test
  void aSlowWriteIsRememberedForAWhileAlthoughFastOnesFollow() {
    disk.begin(0);
    disk.end(2 * SECOND);
    disk.begin(3 * SECOND);
    disk.end(3 * SECOND + 1);

    assertThat(disk.longest(4 * SECOND)).isEqualTo(Duration.ofSeconds(2));
    assertThat(disk.longest(8 * SECOND)).isZero();
  }

  @Test
  void onlyTheLinksThatAreDistantOrThinAreNamed() {
    links.put(new MemberId(2), link(400, 900));
    links.put(new MemberId(3), link(1, 2_500));
    links.put(new MemberId(4), link(200, 900));

    assertThat(parts.describe())
        .hasSize(2)
        .anySatisfy(
            it -> assertThat(it).contains("and member 2", "0.4 s", "--log_election_timeout"))
        .anySatisfy(it -> assertThat(it).contains("and member 3", "2.5 s", "bandwidth", "MTU"));
  }

  @Test
  void aMemberThatHoldsTheLogBackIsNamedBesideItsLink() {
    links.put(new MemberId(3), link(1, 2_500));
    holdingBack.add(new MemberId(3));

    assertThat(parts.describe())
        .hasSize(2)
        .anySatisfy(it -> assertThat(it).startsWith("member 3 ").contains("holds back the log"));
  }

  private static PeerState link(long roundTripMillis, long queueMillis) {
    return new PeerState(
        PeerState.Reach.BOTH,
        0,
        0,
        Optional.empty(),
        Optional.of(Duration.ZERO),
        Duration.ofMillis(roundTripMillis),
        Duration.ofMillis(queueMillis),
        Optional.empty());
  }
}
