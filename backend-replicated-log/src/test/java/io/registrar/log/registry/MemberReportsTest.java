package io.registrar.log.registry;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.registrar.log.internal.port.MemberAddress;
import io.registrar.log.node.Pace;
import io.registrar.log.paxos.Member;
import io.registrar.log.paxos.MemberId;
import io.registrar.log.paxos.Position;
import io.registrar.spi.Candidate;
import io.registrar.spi.Leadership;
import io.registrar.spi.MembershipAdmin.Health;
import io.registrar.spi.MembershipAdmin.MemberReport;
import io.registrar.spi.MembershipAdmin.State;
import io.registrar.spi.StorageSession;
import io.registrar.spi.UnavailableException;
import io.registrar.tck.fault.Deadline;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** What an operator is told of the members before he stops one, and what he tells them. */
@Timeout(240)
@Tag("slow")
class MemberReportsTest {
  private static final Duration CALL = TestEnsemble.CALL;

  /** A lease that no pause of a busy machine outlasts. */
  private static final Pace PACE = new Pace(Duration.ofSeconds(8), Duration.ofMillis(200));

  @TempDir private Path root;

  @Test
  void aDeadVoterIsSilentAndARemovedOneIsNotListed() throws Exception {
    try (TestEnsemble ensemble = TestEnsemble.ofThree(root, PACE)) {
      LogStorage one = ensemble.member(1);
      StorageSession session = EnsembleTest.lead(one);
      EnsembleTest.put(session, "a", "1");
      awaitStates(one, State.HEALTHY, State.HEALTHY, State.HEALTHY);
      assertThat(health(one, 2).lastHeard().orElseThrow()).isLessThan(CALL);
      ensemble.close(3);
      awaitStates(one, State.HEALTHY, State.HEALTHY, State.SILENT);
      assertThat(one.members().get(2).position()).as("what was seen of it stays").isPresent();
      for (int n = 1; n <= 3; n++) {
        EnsembleTest.put(session, "a", "more " + n);
      }
      Deadline.after(CALL).await("it is behind", () -> health(one, 3).lag() >= 3);
      one.removeMember(3, CALL, sentence -> {});
      Deadline.after(CALL).await("it has left the list", () -> one.members().size() == 2);
    }
  }

  /** A member with a full disk is heard each time it reopens its log, but stores nothing. */
  @Test
  void aVoterThatIsHeardButStoresNothingIsBehind() throws Exception {
    try (TestEnsemble ensemble = TestEnsemble.ofThree(root, PACE)) {
      LogStorage one = ensemble.member(1);
      StorageSession session = EnsembleTest.lead(one);
      awaitStates(one, State.HEALTHY, State.HEALTHY, State.HEALTHY);
      Map<Member, Position> seen = new HashMap<>(one.log().peers().positions(CALL.toNanos()));
      MemberReports reports = new MemberReports(one.log(), id -> Optional.empty());
      long before = one.log().status().chosen().value();
      EnsembleTest.put(session, "a", "1");
      Deadline.after(CALL)
          .await("the commit shows", () -> one.log().status().chosen().value() > before);
      seen.replaceAll(
          (member, end) ->
              member.id().value() == 3 ? new Position(before) : one.log().status().chosen());

      assertThat(states(reports.list(seen)))
          .as("a short lag is normal")
          .containsOnly(State.HEALTHY);
      for (int second = 0; second <= one.log().peers().silence().toSeconds(); second++) {
        reports.tick();
      }
      assertThat(states(reports.list(seen)))
          .containsExactly(State.HEALTHY, State.HEALTHY, State.BEHIND);

      one.log().close();
      assertThat(states(reports.list(seen)))
          .as("its own replica has ended")
          .startsWith(State.SILENT);
    }
  }

  @Test
  void aMasterIsKnownBeforeItCampaigns() throws Exception {
    try (TestEnsemble ensemble = TestEnsemble.ofThree(root, PACE)) {
      ensemble.member(2).election().announce(new Candidate("m2", "http://m2"));

      Deadline.after(CALL).await("it is known", () -> isKnown(ensemble.member(1), 2, "http://m2"));
    }
  }

  private static List<State> states(List<MemberReport> members) {
    return members.stream()
        .map(member -> member.health().map(Health::state).orElse(State.SILENT))
        .toList();
  }

  @Test
  void newAddressReachesAllMembersIncludingOfflineOnes() throws Exception {
    try (TestEnsemble ensemble = TestEnsemble.ofThree(root, PACE)) {
      LogStorage one = ensemble.member(1);
      EnsembleTest.put(EnsembleTest.lead(one), "a", "1");
      ensemble.close(3);
      assertThat(one.moveMember(2, "127.0.0.1:9", CALL))
          .contains("--log_replica_id=2 --log_listen=127.0.0.1:9", "2@127.0.0.1:9");
      ensemble.open(3, 1, 2, 3);
      for (LogStorage member : ensemble.members()) {
        Deadline.after(CALL)
            .await("it knows", () -> address(member, 2).equals(Optional.of("127.0.0.1:9")));
      }
      assertThat(one.addMember(4, "127.0.0.1:4", CALL)).contains("2@127.0.0.1:9,");
      assertThatThrownBy(() -> one.moveMember(7, "127.0.0.1:9", CALL))
          .isInstanceOf(UnavailableException.class)
          .hasMessageContaining("there is no member 7");
      assertThatThrownBy(() -> one.moveMember(2, "0.0.0.0:9", CALL))
          .isInstanceOf(IllegalArgumentException.class);
    }
  }

  @Test
  void aNewLogBeginsOnceAWrongAddressIsSetRight() throws Exception {
    try (TestEnsemble ensemble = new TestEnsemble(root, PACE)) {
      LogStorage one = ensemble.open(1, 1, 2);
      assertThat(one.moveMember(2, "127.0.0.1:9", CALL)).contains("2@127.0.0.1:9");
      assertThat(address(one, 2)).contains("127.0.0.1:9");
    }
  }

  /** Each of the two others, so that it is no accident. */
  @Test
  void leadershipIsTransferredToTheNamedMember() throws Exception {
    try (TestEnsemble ensemble = TestEnsemble.ofThree(root, PACE)) {
      Leadership lead = campaign(ensemble, 1).awaitLead();
      int leader = 1;
      for (int next : new int[] {3, 2, 1}) {
        LogStorage before = ensemble.member(leader);
        Campaign successor = campaign(ensemble, next);
        List<Campaign> others = new ArrayList<>();
        for (int other = 1; other <= 3; other++) {
          if (other != next && other != leader) {
            others.add(campaign(ensemble, other));
          }
        }
        String address = "http://m" + next;
        Deadline.after(CALL).await("it is known", () -> isKnown(before, next, address));
        assertThat(before.election().nameSuccessor(next == 3 ? "3" : address)).isEqualTo(address);
        lead.resign();
        lead = successor.awaitLead();
        for (Campaign other : others) {
          assertThat(other.lead().isDone()).isFalse();
          other.withdraw();
        }
        leader = next;
      }
      LogStorage last = ensemble.member(leader);
      assertThatThrownBy(() -> last.election().nameSuccessor("http://nobody"))
          .isInstanceOf(UnavailableException.class)
          .hasMessageContaining("'http://nobody' cannot lead next");
    }
  }

  private static boolean isKnown(LogStorage member, int id, String master) {
    return member.members().stream()
        .filter(it -> it.id() == id && it.master().equals(Optional.of(master)))
        .anyMatch(it -> it.health().filter(now -> now.state() == State.HEALTHY).isPresent());
  }

  private record Campaign(FutureTask<Leadership> lead, Thread thread) {
    Leadership awaitLead() throws Exception {
      return lead.get(CALL.toSeconds(), TimeUnit.SECONDS);
    }

    /** Waits for its end, or it might win the next election in place of a later campaign. */
    void withdraw() throws InterruptedException {
      lead.cancel(true);
      thread.join();
    }
  }

  private static Campaign campaign(TestEnsemble ensemble, int id) {
    Candidate candidate = new Candidate("m" + id, "http://m" + id);
    FutureTask<Leadership> task =
        new FutureTask<>(
            () -> ensemble.member(id).election().campaign(candidate, CALL.multipliedBy(3)).get());
    Thread thread = new Thread(task, "campaign-" + id);
    thread.setDaemon(true);
    thread.start();
    return new Campaign(task, thread);
  }

  private static Optional<String> address(LogStorage member, int id) {
    return member.log().peers().addresses().find(new MemberId(id)).map(MemberAddress::write);
  }

  private static Health health(LogStorage member, int id) {
    return member.members().get(id - 1).health().orElseThrow();
  }

  private static void awaitStates(LogStorage member, State... states) {
    Deadline.after(CALL)
        .await(
            "they are " + List.of(states), () -> states(member.members()).equals(List.of(states)));
  }
}
