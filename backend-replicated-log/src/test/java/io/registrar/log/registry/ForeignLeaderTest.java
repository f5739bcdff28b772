package io.registrar.log.registry;

import static org.assertj.core.api.Assertions.assertThat;

import io.registrar.log.internal.runtime.RunningMember;
import io.registrar.log.internal.transport.SocketPeerNetwork;
import io.registrar.log.node.Pace;
import io.registrar.log.paxos.MemberId;
import io.registrar.spi.Candidate;
import io.registrar.tck.fault.Deadline;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Who leads another log does not lead this one, however often it says so. */
@Timeout(120)
class ForeignLeaderTest {
  private static final Duration CALL = TestEnsemble.CALL;
  private static final Pace PACE = new Pace(Duration.ofSeconds(2), Duration.ofMillis(50));

  /** Some are hellos of the protocol; a leader says that it leads twenty times a second. */
  private static final long FRAMES = 40;

  @TempDir private Path root;

  @Tag("slow")
  @Test
  void theLeaderOfAnotherLogIsNotTakenForOurs() throws Exception {
    try (TestEnsemble ours = new TestEnsemble(root.resolve("ours"), PACE);
        TestEnsemble others = new TestEnsemble(root.resolve("others"), PACE)) {
      LogStorage member = ours.open(1, 1);
      LogStorage stray = others.open(4, 4);
      Candidate foreign = new Candidate("stray", "http://stray");
      assertThat(stray.election().campaign(foreign, CALL)).isPresent();
      // As if its operator had given it our addresses: it dials us.
      stray
          .log()
          .peers()
          .addresses()
          .put(new MemberId(1), member.log().peers().listening().orElseThrow());
      SocketPeerNetwork network =
          (SocketPeerNetwork) ((RunningMember) member.log()).peers().network();
      Deadline.after(CALL)
          .await(
              "it has said often that it leads",
              () -> network.counters().framesReceived() >= FRAMES);
      assertThat(member.election().leader(CALL)).isEmpty();
    }
  }
}
