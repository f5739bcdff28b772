package io.registrar;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.awaitility.Awaitility.await;

import io.registrar.memory.InMemoryStorage;
import io.registrar.operation.AdmitAgent;
import io.registrar.operation.MarkAgentGone;
import io.registrar.operation.MarkAgentUnreachable;
import io.registrar.operation.NoteDecision;
import io.registrar.record.Agent;
import io.registrar.record.AgentInfo;
import io.registrar.record.AuditEntry;
import io.registrar.record.MasterInfo;
import io.registrar.testing.SettableClock;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** One clock that is behind, ahead or extreme makes nothing expire early, and stops nothing. */
class WrongClockTest {
  private static final Instant RIGHT = Instant.parse("2030-01-01T00:00:00Z");
  private static final Duration LAG = Duration.ofDays(100);
  private static final Instant SLOW = RIGHT.minus(LAG);
  private static final Duration KEPT = Duration.ofDays(14);
  private static final AgentInfo INFO = new AgentInfo("host", 5051, Map.of(), Map.of());
  private static final NoteDecision NOTE = new NoteDecision("noted", "member", "3", "");

  private final InMemoryStorage storage = new InMemoryStorage();

  @Test
  void aLeaderThatKnowsItIsBehindStampsTheRightTime() throws Exception {
    try (Registrar slow = lead(new SettableClock(SLOW))) {
      slow.ages().confirm(RIGHT);
      apply(slow, new AdmitAgent("a", INFO), new AdmitAgent("b", INFO), new AdmitAgent("c", INFO));
      apply(slow, new MarkAgentGone("a", SLOW), new MarkAgentUnreachable("b", SLOW));
      apply(slow, edit -> new MarkAgentGone("c", edit.now()).perform(edit));
      assertThat(slow.registry().all(Agent.TYPE).map(agent -> agent.since().orElseThrow()))
          .allSatisfy(since -> assertThat(since).isBetween(RIGHT, RIGHT.plusSeconds(600)));
      assertThat(AuditEntry.history(slow.registry()))
          .allSatisfy(entry -> assertThat(entry.at()).isBetween(RIGHT, RIGHT.plusSeconds(600)));
    }
  }

  @Test
  void stampsFromBeforeTheTimeWasConfirmedDoNotExpireEarly() throws Exception {
    try (Registrar slow = lead(new SettableClock(SLOW))) {
      apply(slow, NOTE);
      slow.ages().confirm(RIGHT);
      apply(slow, NOTE);
    }
    assertThatSlowStampsLastOnePeriod();
  }

  @Test
  void stampsFromBeforeAClockCorrectionDoNotExpireEarly() throws Exception {
    SettableClock clock = new SettableClock(SLOW);
    try (Registrar slow = lead(clock)) {
      apply(slow, NOTE);
      long version = slow.registry().version();
      clock.advance(LAG);
      await().until(() -> slow.registry().version() > version);
      slow.ages().confirm(RIGHT);
      assertThat(slow.ages().oldBefore(KEPT)).isBefore(SLOW);
    }
    assertThatSlowStampsLastOnePeriod();
  }

  @Test
  void stampsOfAClockThatWasSetBackDoNotExpireEarly() throws Exception {
    SettableClock clock = new SettableClock(RIGHT);
    try (Registrar slow = lead(clock)) {
      clock.advance(LAG.negated());
      apply(slow, NOTE);
      await().until(() -> slow.registry().records().count("registrar-clock-lag") > 0);
    }
    assertThatSlowStampsLastOnePeriod();
  }

  private void assertThatSlowStampsLastOnePeriod() throws Exception {
    assertThat(cutoffOfALeaderAt(RIGHT.plus(KEPT).minusSeconds(600))).isBefore(SLOW);
    assertThat(cutoffOfALeaderAt(RIGHT.plus(KEPT).plusSeconds(600))).isAfter(RIGHT);
  }

  @Test
  void aWrongConfirmationThatIsCorrectedDelaysNoExpiry() throws Exception {
    try (Registrar registrar = lead(new SettableClock(RIGHT))) {
      apply(registrar, NOTE);
      registrar.ages().confirm(Instant.parse("9999-12-31T23:59:59.999999999Z"));
      apply(registrar, NOTE);
      registrar.ages().confirm(RIGHT);
      apply(registrar, NOTE);
    }
    assertThat(cutoffOfALeaderAt(RIGHT)).isEqualTo(RIGHT.minus(KEPT));
  }

  @Test
  void extremesBreakNoOperation() throws Exception {
    for (Instant extreme : new Instant[] {Instant.MIN, Instant.MAX}) {
      try (Registrar registrar = lead(new SettableClock(extreme))) {
        assertThatIllegalArgumentException().isThrownBy(() -> registrar.ages().confirm(extreme));
        apply(registrar, NOTE);
        registrar.ages().confirm(RIGHT);
        apply(registrar, NOTE);
        assertThat(registrar.ages().oldBefore(Duration.ofSeconds(Long.MAX_VALUE)))
            .isEqualTo(Instant.MIN);
      }
    }
    lead(new SettableClock(RIGHT)).close();
  }

  private Instant cutoffOfALeaderAt(Instant now) throws Exception {
    try (Registrar right = lead(new SettableClock(now))) {
      right.ages().confirm(now);
      return right.ages().oldBefore(KEPT);
    }
  }

  private Registrar lead(SettableClock clock) throws Exception {
    MasterInfo master = new MasterInfo("m", "h", "", "1");
    return Registrar.recover(storage, RegistrarOptions.leading(master).clock(clock).build());
  }

  private static void apply(Registrar registrar, Operation<?>... operations) throws Exception {
    for (Operation<?> operation : operations) {
      assertThat(registrar.applyAndWait(operation, Principal.MASTER))
          .isInstanceOf(Outcome.Applied.class);
    }
  }
}
