package io.registrar.log.internal.runtime.monitor;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import io.registrar.log.LogCapture;
import io.registrar.log.paxos.MemberId;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/** When a missing connection has lasted long enough for a warning. */
class UnconnectedVotersTest {
  private static final MemberId TWO = new MemberId(2);
  private static final MemberId THREE = new MemberId(3);

  @AutoClose private final LogCapture log = new LogCapture(UnconnectedVoters.class.getName());
  private final UnconnectedVoters voters =
      new UnconnectedVoters(new MemberId(1), id -> "peer " + id.value(), name -> "<" + name + ">");

  private List<String> at(int second, MemberId... missing) {
    voters.check(Set.of(missing), SECONDS.toNanos(second));
    return voters.warnings();
  }

  @Test
  void eachVoterHasItsOwnThirtySeconds() {
    at(0, TWO);
    assertThat(at(29, TWO, THREE)).isEmpty();
    assertThat(at(30, TWO, THREE)).singleElement().asString().contains("peer 2", "<log_listen>");
    assertThat(at(59, TWO, THREE)).hasSize(2).isSubsetOf(log.lines);
    assertThat(at(60, THREE)).singleElement().asString().contains("peer 3");
    assertThat(log.lines).filteredOn(line -> line.contains("with peer")).hasSize(2);
  }

  @Test
  void firewallsAreNotSuspectedIfOnlyOneSideUsesTls() {
    UnconnectedVoters mixed =
        new UnconnectedVoters(THREE, id -> "only one side uses TLS", name -> "<" + name + ">");
    mixed.check(Set.of(TWO), 0);
    mixed.check(Set.of(TWO), SECONDS.toNanos(30));
    assertThat(mixed.warnings())
        .singleElement()
        .asString()
        .contains("<log_tls_cert>")
        .doesNotContain("firewall");
  }

  @Test
  void restartsInTurnDoNotAddUp() {
    for (int second = 0; second < 100; second++) {
      assertThat(at(second, second / 25 % 2 == 0 ? TWO : THREE)).isEmpty();
    }
  }

  @Test
  void aPauseOfThisProcessDoesNotCount() {
    at(0);
    assertThat(at(600, TWO, THREE)).isEmpty();
  }
}
