package io.registrar.log.registry;

import static org.assertj.core.api.Assertions.assertThat;

import io.registrar.log.internal.port.LogMember;
import io.registrar.log.node.Pace;
import io.registrar.log.paxos.Bytes;
import io.registrar.log.paxos.MemberId;
import io.registrar.spi.MembershipAdmin.State;
import io.registrar.tck.fault.Deadline;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** To whom member 1 hands over when its disk stays behind, if to anybody. */
@Timeout(240)
class SlowDiskSuccessorTest {
  @TempDir private Path root;

  @Test
  void onlyToAMasterInOrderAndOnlyIfTheOthersAreAMajority() throws Exception {
    try (TestEnsemble ensemble = TestEnsemble.ofThree(root, Pace.DEFAULT)) {
      LogStorage one = ensemble.member(1);
      EnsembleTest.put(EnsembleTest.lead(one), "a", "1");
      awaitState(one, 2, State.HEALTHY);
      awaitState(one, 3, State.HEALTHY);

      assertThat(successor(one.log(), false, Set.of())).as("its disk keeps up").isEmpty();
      assertThat(successor(one.log(), true, Set.of(2))).containsExactly(3);
      assertThat(successor(one.log(), true, Set.of(3))).containsExactly(2);
      assertThat(successor(one.log(), true, Set.of(2, 3))).isEmpty();

      ensemble.close(3);
      awaitState(one, 3, State.SILENT);
      assertThat(successor(one.log(), true, Set.of())).as("its own vote is needed").isEmpty();
    }
  }

  /** The members that do not yield after one check, if that has ended the term. */
  private static List<Integer> successor(LogMember real, boolean behind, Set<Integer> outOfOrder) {
    LogMember log =
        (LogMember)
            Proxy.newProxyInstance(
                LogMember.class.getClassLoader(),
                new Class<?>[] {LogMember.class},
                (proxy, method, arguments) ->
                    method.getName().equals("diskStaysBehind")
                        ? behind
                        : method.invoke(real, arguments));
    List<Integer> named = new ArrayList<>();
    LeadershipTransfer transfer =
        new LeadershipTransfer(
            new MemberId(1),
            () -> List.of(new MemberId(2), new MemberId(3)),
            (to, note) -> {
              if (!new LeadershipTransfer(to, List::of, (a, b) -> {}).onNote(Bytes.of(note))) {
                named.add(to.value());
              }
            });
    MemberReports reports = new MemberReports(log, id -> Optional.of("http://m" + id.value()));
    SlowDiskHandOver handOver = new SlowDiskHandOver(log, reports, transfer, outOfOrder::contains);
    List<Integer> whenEnded = new ArrayList<>();
    handOver.use(() -> whenEnded.addAll(named));
    handOver.check();
    assertThat(named).as("nobody is named without an end of the term").isEqualTo(whenEnded);
    return whenEnded;
  }

  private static void awaitState(LogStorage at, int id, State state) {
    Deadline.after(TestEnsemble.CALL)
        .await(
            "member " + id + " is " + state,
            () -> at.members().get(id - 1).health().filter(it -> it.state() == state).isPresent());
  }
}
