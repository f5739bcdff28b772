package io.registrar.log.registry;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.registrar.log.internal.port.LogMember;
import io.registrar.log.node.Pace;
import io.registrar.log.paxos.Bytes;
import io.registrar.log.paxos.MemberId;
import io.registrar.spi.Candidate;
import io.registrar.spi.Election;
import io.registrar.spi.Leadership;
import io.registrar.spi.MembershipAdmin.State;
import io.registrar.spi.Succession;
import io.registrar.spi.UnavailableException;
import io.registrar.tck.fault.Deadline;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** What members tell each other about who leads next. */
@Timeout(240)
class SuccessionTest {
  private static final Duration CALL = TestEnsemble.CALL;
  private static final MemberId ONE = new MemberId(1);
  private static final MemberId TWO = new MemberId(2);
  private static final Candidate FIRST = new Candidate("m1", "http://m1");

  @TempDir private Path root;

  @Test
  void aLeaseIsGivenBackIfASuccessorWasNamedJustBeforeTheCampaign() throws Exception {
    LeadershipTransfer standby =
        new LeadershipTransfer(TWO, List::of, (to, note) -> {}, any -> true);
    LeadershipTransfer leader =
        new LeadershipTransfer(
            ONE, () -> List.of(TWO), (to, note) -> standby.onNote(Bytes.of(note)), any -> true);
    List<String> calls = new ArrayList<>();
    LogMember log =
        (LogMember)
            Proxy.newProxyInstance(
                getClass().getClassLoader(),
                new Class<?>[] {LogMember.class},
                (proxy, method, arguments) -> {
                  calls.add(method.getName());
                  leader.name(new MemberId(3));
                  return OptionalLong.of(7);
                });

    assertThat(standby.campaign(log, CALL.toNanos())).isEmpty();
    assertThat(calls).containsExactly("campaign", "resign");
  }

  @Test
  void membersYieldOnlyUntilTheSuccessorLeads() {
    LeadershipTransfer standby =
        new LeadershipTransfer(TWO, List::of, (to, note) -> {}, any -> true);
    new LeadershipTransfer(
            ONE, () -> List.of(TWO), (to, note) -> standby.onNote(Bytes.of(note)), any -> true)
        .name(new MemberId(3));
    standby.leads(ONE);
    assertThat(standby.shouldYield()).isTrue();
    standby.leads(new MemberId(3));
    assertThat(standby.shouldYield()).isFalse();
  }

  @Test
  void membersDoNotYieldToASuccessorThatIsGone() {
    AtomicBoolean lives = new AtomicBoolean(true);
    LeadershipTransfer standby =
        new LeadershipTransfer(TWO, List::of, (to, note) -> {}, member -> lives.get());
    new LeadershipTransfer(
            ONE, () -> List.of(TWO), (to, note) -> standby.onNote(Bytes.of(note)), any -> true)
        .name(new MemberId(3));
    assertThat(standby.shouldYield()).isTrue();

    lives.set(false);

    assertThat(standby.shouldYield()).isFalse();
  }

  @Tag("slow")
  @Test
  void aMemberThatHasJustEndedIsNotNamed() throws Exception {
    Pace pace = new Pace(Duration.ofSeconds(8), Duration.ofMillis(200));
    try (TestEnsemble ensemble = TestEnsemble.ofThree(root, pace)) {
      Election one = ensemble.member(1).election();
      ensemble.member(3).election().announce(new Candidate("m3", "http://m3"));
      one.campaign(FIRST, CALL).orElseThrow();
      Deadline.after(CALL)
          .await(
              "its master is known",
              () -> ensemble.member(1).members().get(2).master().isPresent());
      assertThat(one.nameSuccessor("3")).isEqualTo("http://m3");

      ensemble.close(3);

      Deadline.after(CALL)
          .await(
              "its connections have ended",
              () -> !ensemble.member(1).log().peers().answers(new MemberId(3)));
      assertThat(ensemble.member(1).members().get(2).health().orElseThrow().state())
          .as("it is not yet reported as silent")
          .isEqualTo(State.HEALTHY);
      assertThatThrownBy(() -> one.nameSuccessor("3")).hasMessageContaining("cannot lead next");
    }
  }

  @Test
  void aLapseIsNoResignation() throws Exception {
    try (LeaderAnnouncer standby = new LeaderAnnouncer(CALL, CALL, List::of, (to, note) -> {});
        LeaderAnnouncer leader =
            new LeaderAnnouncer(
                CALL,
                CALL,
                () -> List.of(TWO),
                (to, note) -> standby.onNote(ONE, Bytes.of(note)))) {
      leader.leads(FIRST);
      leader.resigns();
      leader.lapsed();
      assertThat(standby.leaderResigned()).isTrue();

      leader.leads(FIRST);
      Deadline.after(CALL).await("it leads again", () -> !standby.leaderResigned());
      leader.lapsed();
      assertThat(standby.leaderResigned()).isFalse();
      assertThat(standby.leader(io.registrar.spi.support.Deadline.after(CALL))).isEmpty();
    }
  }

  @Tag("slow")
  @Test
  void membersLearnOfARefusalAndOfAResignation() throws Exception {
    Pace pace = new Pace(Duration.ofSeconds(8), Duration.ofMillis(200));
    try (TestEnsemble ensemble = new TestEnsemble(root, pace)) {
      Election one = ensemble.open(1, 1, 2).election();
      Election two = ensemble.open(2, 1, 2).election();
      AtomicBoolean refuses = new AtomicBoolean(true);
      ((Succession) two).refuseWhile(refuses::get);
      Leadership lead = one.campaign(FIRST, CALL).orElseThrow();

      Deadline.after(CALL)
          .await("it refuses, even without an address", () -> ((Succession) one).wouldRefuse(2));
      two.announce(new Candidate("m2", "http://m2"));
      assertThatThrownBy(() -> one.nameSuccessor("2"))
          .isInstanceOf(UnavailableException.class)
          .hasMessageContaining("'2' is not in order");
      assertThatThrownBy(() -> one.nameSuccessor("9")).hasMessageContaining("no other master");
      refuses.set(false);
      Deadline.after(CALL).await("it is willing", () -> !((Succession) one).wouldRefuse(2));

      assertThat(((Succession) two).leaderResigned()).isFalse();
      lead.resign();
      Deadline.after(CALL).await("it has resigned", ((Succession) two)::leaderResigned);
    }
  }
}
