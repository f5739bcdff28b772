package io.registrar.log.internal.runtime.monitor;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import io.registrar.log.LogCapture;
import io.registrar.log.internal.consensus.step.VoterDisks;
import io.registrar.log.internal.transport.socket.NetworkOptions;
import io.registrar.log.paxos.MemberId;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;

/** What a member that finds too few others advises, and when. */
class MajorityMonitorTest {
  private static final MemberId SELF = new MemberId(71);
  private static final MajorityMonitor.Search ALONE =
      new MajorityMonitor.Search(
          new TreeSet<>(Set.of(SELF, new MemberId(2))), 2, new TreeSet<>(Set.of(SELF)));

  @AutoClose private final LogCapture log = new LogCapture(MajorityMonitor.class.getName());
  private final MajorityMonitor monitor =
      new MajorityMonitor(SELF, MemberId::toString, NetworkOptions.FLAGS, 0);

  @AfterEach
  void resetTheLevel() {
    ((Logger) LoggerFactory.getLogger(MajorityMonitor.class)).setLevel(null);
  }

  /** Members of other tests may share the logger. */
  private List<String> logged() {
    return log.lines.stream().filter(line -> line.startsWith("member 71 ")).toList();
  }

  @Test
  void withoutAKnownCauseItListsTheUsualOnes() {
    monitor.check(ALONE, VoterDisks.UNKNOWN, Optional.empty(), SECONDS.toNanos(9));
    assertThat(logged()).isEmpty();
    monitor.check(ALONE, VoterDisks.UNKNOWN, Optional.empty(), SECONDS.toNanos(10));
    assertThat(logged())
        .singleElement()
        .asString()
        .contains("firewalls", "--log_listen", "registrar member move", "--log_members");
  }

  @Test
  void aNewDiskIsNoReliefButTheOldOneIs() {
    ((Logger) LoggerFactory.getLogger(MajorityMonitor.class)).setLevel(Level.INFO);
    var both = new MajorityMonitor.Search(ALONE.all(), 2, ALONE.all());
    List<MemberId> all = List.copyOf(ALONE.all());
    List<MemberId> other = List.copyOf(ALONE.missing());
    var loss = new VoterDisks.Loss(VoterDisks.Finding.MAJORITY_LOST, all, other, List.of());
    String relief = "enough members of the log are reachable again: 2, 71";
    monitor.check(ALONE, VoterDisks.UNKNOWN, Optional.empty(), SECONDS.toNanos(10));

    for (VoterDisks disks :
        List.of(
            new VoterDisks(List.of(SELF), List.of(), Optional.empty()),
            new VoterDisks(List.of(SELF), other, Optional.empty()),
            new VoterDisks(List.of(SELF), other, Optional.of(loss)),
            new VoterDisks(List.of(SELF), other, Optional.of(loss)))) {
      monitor.check(both, disks, Optional.empty(), SECONDS.toNanos(11));
    }
    assertThat(log.lines).doesNotContain(relief);
    assertThat(logged())
        .hasSize(2)
        .last()
        .asString()
        .contains("waiting does not help", "member 2 cannot vote", "old disk", "A lost majority");

    monitor.check(
        both,
        new VoterDisks(all, List.of(), Optional.empty()),
        Optional.empty(),
        SECONDS.toNanos(12));
    assertThat(log.lines).contains(relief);
  }

  @Test
  void aKnownCauseReplacesTheAdviceToMove() {
    monitor.check(
        ALONE, VoterDisks.UNKNOWN, Optional.of("it listens on loopback"), SECONDS.toNanos(10));
    assertThat(logged())
        .singleElement()
        .asString()
        .endsWith("it listens on loopback")
        .doesNotContain("member move");
  }
}
