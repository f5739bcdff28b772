package io.registrar.log.internal.runtime;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import io.registrar.log.LogCapture;
import io.registrar.log.internal.transport.NetworkOptions;
import io.registrar.log.paxos.MemberId;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/** What a member that finds too few others advises, and when. */
class MajorityMonitorTest {
  private static final MemberId SELF = new MemberId(71);
  private static final MajorityMonitor.Search ALONE =
      new MajorityMonitor.Search(
          new TreeSet<>(Set.of(SELF, new MemberId(2))), 2, new TreeSet<>(Set.of(SELF)));

  @AutoClose private final LogCapture log = new LogCapture(MajorityMonitor.class.getName());
  private final MajorityMonitor monitor =
      new MajorityMonitor(SELF, MemberId::toString, NetworkOptions.FLAGS, 0);

  /** Members of other tests may share the logger. */
  private List<String> logged() {
    return log.lines.stream().filter(line -> line.startsWith("member 71 ")).toList();
  }

  @Test
  void withoutAKnownCauseItListsTheUsualOnes() {
    monitor.check(ALONE, Optional.empty(), SECONDS.toNanos(9));
    assertThat(logged()).isEmpty();
    monitor.check(ALONE, Optional.empty(), SECONDS.toNanos(10));
    assertThat(logged())
        .singleElement()
        .asString()
        .contains("firewalls", "--log_listen", "registrar member move", "--log_members");
  }

  @Test
  void aKnownCauseReplacesTheAdviceToMove() {
    monitor.check(ALONE, Optional.of("it listens on loopback"), SECONDS.toNanos(10));
    assertThat(logged())
        .singleElement()
        .asString()
        .endsWith("it listens on loopback")
        .doesNotContain("member move");
  }
}
