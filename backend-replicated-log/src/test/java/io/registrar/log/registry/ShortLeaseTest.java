package io.registrar.log.registry;

import static org.assertj.core.api.Assertions.assertThat;

import io.registrar.log.node.Pace;
import io.registrar.spi.Candidate;
import io.registrar.spi.Leadership;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A lease may have ended before the thread that stood for election goes on. */
@Timeout(120)
class ShortLeaseTest {
  private static final Duration CALL = TestEnsemble.CALL;
  private static final Candidate ONE = new Candidate("one", "http://one");

  @TempDir private Path root;

  @Tag("slow")
  @Test
  void immediatelyReleasedLeaseIsNotAnnounced() throws Exception {
    try (TestEnsemble ensemble = new TestEnsemble(root, Pace.DEFAULT)) {
      LogStorage one = ensemble.open(1, 1);
      atElection(one, () -> one.log().resign());
      Leadership leadership = one.election().campaign(ONE, CALL).orElseThrow();
      assertThat(leadership.awaitEnd(CALL)).isTrue();
      assertThat(one.election().leader(CALL)).isEmpty();
    }
  }

  @Tag("slow")
  @Test
  void leaseEndsWhenItsReplicaStops() throws Exception {
    try (TestEnsemble ensemble = new TestEnsemble(root, Pace.DEFAULT)) {
      LogStorage one = ensemble.open(1, 1);
      atElection(one, () -> new Thread(one.log()::close, "ends the replica").start());
      Leadership leadership = one.election().campaign(ONE, CALL).orElseThrow();
      assertThat(leadership.awaitEnd(CALL)).isTrue();
    }
  }

  /** On the replica's thread, just before the candidate is told. */
  private static void atElection(LogStorage member, Runnable action) {
    member.stateMachine().onElected(ballot -> action.run());
  }
}
