package io.registrar.log.registry;

import static org.assertj.core.api.Assertions.assertThat;

import io.registrar.log.LogCapture;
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
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** To whom member 1 hands over when its disk stays behind, if to anybody. */
@Timeout(240)
@Tag("slow")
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

      assertThat(warningsWithoutAnElector(behind(one.log(), true)))
          .singleElement()
          .asString()
          .contains("cannot hand over because its master runs without a LeaderElector");

      assertThat(new MemberReports(behind(one.log(), true), id -> Optional.empty()).list())
          .map(member -> member.health().orElseThrow().state())
          .containsExactly(State.BEHIND, State.HEALTHY, State.HEALTHY);

      ensemble.close(3);
      awaitState(one, 3, State.SILENT);
      assertThat(successor(one.log(), true, Set.of())).as("its own vote is needed").isEmpty();
    }
  }

  /** The members that do not yield after one check, if that has ended the term. */
  private static List<Integer> successor(LogMember real, boolean behind, Set<Integer> outOfOrder) {
    LogMember log = behind(real, behind);
    List<Integer> named = new ArrayList<>();
    LeadershipTransfer transfer =
        new LeadershipTransfer(
            new MemberId(1),
            () -> List.of(new MemberId(2), new MemberId(3)),
            (to, note) -> {
              if (!new LeadershipTransfer(to, List::of, (a, b) -> {}, any -> true)
                  .onNote(Bytes.of(note))) {
                named.add(to.value());
              }
            },
            any -> true);
    MemberReports reports = new MemberReports(log, id -> Optional.of("http://m" + id.value()));
    SlowDiskHandover handOver = new SlowDiskHandover(log, reports, transfer, outOfOrder::contains);
    List<Integer> whenEnded = new ArrayList<>();
    handOver.use(first -> {}); // it holds the lease, but is still taking over
    handOver.check();
    handOver.use(
        first -> {
          first.run();
          whenEnded.addAll(named);
        });
    handOver.check();
    handOver.check(); // as in a later term, soon after
    assertThat(named).as("nobody is named without an end of the term").isEqualTo(whenEnded);
    return whenEnded;
  }

  private static List<String> warningsWithoutAnElector(LogMember log) {
    MemberReports reports = new MemberReports(log, id -> Optional.of("http://m" + id.value()));
    LeadershipTransfer transfer =
        new LeadershipTransfer(new MemberId(1), List::of, (a, b) -> {}, any -> true);
    try (LogCapture said = new LogCapture(SlowDiskHandover.class.getName())) {
      new SlowDiskHandover(log, reports, transfer, id -> false).check();
      return List.copyOf(said.lines);
    }
  }

  private static LogMember behind(LogMember real, boolean behind) {
    return (LogMember)
        Proxy.newProxyInstance(
            LogMember.class.getClassLoader(),
            new Class<?>[] {LogMember.class},
            (proxy, method, arguments) ->
                method.getName().equals("diskStaysBehind")
                    ? behind
                    : method.invoke(real, arguments));
  }

  private static void awaitState(LogStorage at, int id, State state) {
    Deadline.after(TestEnsemble.CALL)
        .await(
            "member " + id + " is " + state,
            () -> at.members().get(id - 1).health().filter(it -> it.state() == state).isPresent());
  }
}
