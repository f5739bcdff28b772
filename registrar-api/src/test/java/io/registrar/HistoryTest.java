package io.registrar;

import static org.assertj.core.api.Assertions.assertThat;

import io.registrar.operation.AdmitAgent;
import io.registrar.operation.MarkAgentGone;
import io.registrar.operation.NoteDecision;
import io.registrar.operation.RemoveAgent;
import io.registrar.record.Agent;
import io.registrar.record.AgentInfo;
import io.registrar.record.AuditEntry;
import io.registrar.record.MasterInfo;
import io.registrar.spi.Limits;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** What operations want remembered, where that is hard to store. */
class HistoryTest {
  private static final AgentInfo INFO = new AgentInfo("host-1", 5051, Map.of(), Map.of());
  private static final Principal ZOE = new Principal("zoë");
  private static final String TWO_CHARS = "\uD83D\uDE00";

  private final ScriptedStorage storage = new ScriptedStorage();

  @Test
  void aLongDetailIsCutBetweenCharacters() throws Exception {
    try (Registrar registrar = Registrar.recover(storage, options().build())) {
      assertThat(noting(registrar, "a".repeat(1023) + TWO_CHARS))
          .succeedsWithin(Duration.ofSeconds(10))
          .isInstanceOf(Outcome.Applied.class);
      assertThat(registrar.registry().all(AuditEntry.TYPE))
          .singleElement()
          .satisfies(entry -> assertThat(entry.detail()).isEqualTo("a".repeat(1023)));
    }
  }

  @Test
  void unstorableEntryRefusesOnlyItsOperation() throws Exception {
    try (Registrar registrar = Registrar.recover(storage, options().build())) {
      ScriptedStorage.Gate gate = storage.thenWait();
      registrar.apply(new AdmitAgent("a0", INFO), Principal.MASTER);
      gate.reached.await();
      CompletableFuture<?> faulty = noting(registrar, "with U+0000: \0");
      CompletableFuture<?> beside = registrar.apply(new AdmitAgent("a1", INFO), Principal.MASTER);
      gate.open.countDown();
      assertThat(faulty)
          .succeedsWithin(Duration.ofSeconds(10))
          .isInstanceOfSatisfying(
              Outcome.Refused.class, refused -> assertThat(refused.reason()).contains("U+0000"));
      assertThat(beside).succeedsWithin(Duration.ofSeconds(10));
      assertThat(registrar.registry().get(Agent.TYPE, "noted")).isEmpty();
      assertThat(registrar.terminated()).isNotDone();
    }
  }

  @Test
  void aLowerLimitIsReachedStepByStep() throws Exception {
    try (Registrar registrar = Registrar.recover(storage, options().build())) {
      for (int i = 0; i < Limits.LEAST.maxBatchKeys() + 100; i++) {
        noting(registrar, "note " + i);
      }
      registrar.confirmLeadership(Duration.ofSeconds(10));
    }
    storage.limits(Limits.LEAST);
    RegistrarOptions few = options().auditLimits(new AuditLimits(10, 1 << 20)).build();
    try (Registrar registrar = Registrar.recover(storage, few)) {
      int before = registrar.registry().count(AuditEntry.TYPE);
      registrar.apply(new AdmitAgent("a1", INFO), Principal.MASTER).get(10, TimeUnit.SECONDS);
      assertThat(registrar.apply(new RemoveAgent("a1"), Principal.MASTER))
          .succeedsWithin(Duration.ofSeconds(10))
          .isInstanceOf(Outcome.Applied.class);
      assertThat(registrar.registry().count(AuditEntry.TYPE)).isBetween(11, before - 1);
      assertThat(registrar.apply(HistoryTest::noteMuch, Principal.MASTER))
          .as("an operation with many notes")
          .succeedsWithin(Duration.ofSeconds(10))
          .isInstanceOf(Outcome.Applied.class);
    }
  }

  /** Pushed out of the ring by routine, a decision is still told, until its time has come. */
  @Test
  void decisionsOutliveRoutineEntries() throws Exception {
    AtomicReference<Instant> now = new AtomicReference<>(Instant.parse("2030-01-01T00:00:00Z"));
    Clock clock =
        new Clock() {
          @Override
          public Instant instant() {
            return now.get();
          }

          @Override
          public ZoneId getZone() {
            return ZoneOffset.UTC;
          }

          @Override
          public Clock withZone(ZoneId zone) {
            return this;
          }
        };
    RegistrarOptions few =
        options().auditLimits(new AuditLimits(5, 1 << 20)).trustedClock(clock).build();
    try (Registrar registrar = Registrar.recover(storage, few)) {
      registrar.applyAndWait(new AdmitAgent("a1", INFO), Principal.MASTER).result();
      registrar.applyAndWait(new MarkAgentGone("a1", now.get()), ZOE).result();
      registrar.applyAndWait(new NoteDecision("member removed", "member", "3", ""), ZOE).result();
      for (int i = 0; i < 20; i++) {
        noting(registrar, "routine " + i).get(10, TimeUnit.SECONDS);
      }
      assertThat(decisions(registrar)).containsExactly("agent gone", "member removed");
      assertThat(AuditEntry.history(registrar.registry())).hasSize(7);
      now.set(now.get().plus(Duration.ofDays(91)));
      noting(registrar, "x").get(10, TimeUnit.SECONDS);
      assertThat(decisions(registrar)).as("the agent is still known").containsExactly("agent gone");
      registrar
          .applyAndWait(
              edit -> {
                edit.remove(Agent.TYPE, "a1");
                return 1;
              },
              Principal.MASTER)
          .result();
      noting(registrar, "y").get(10, TimeUnit.SECONDS);
      noting(registrar, "z").get(10, TimeUnit.SECONDS);
      assertThat(decisions(registrar)).isEmpty();
    }
  }

  @Test
  void aClockThatRunsAheadForgetsNoDecision() throws Exception {
    try (Registrar registrar = Registrar.recover(storage, options().build())) {
      registrar.applyAndWait(new NoteDecision("member removed", "member", "3", ""), ZOE).result();
    }
    Clock ahead = Clock.offset(Clock.systemUTC(), Duration.ofDays(100));
    try (Registrar registrar = Registrar.recover(storage, options().clock(ahead).build())) {
      noting(registrar, "x").get(10, TimeUnit.SECONDS);
      noting(registrar, "y").get(10, TimeUnit.SECONDS);
      assertThat(registrar.registry().count(AuditEntry.DECISION)).isEqualTo(1);
      registrar.ages().confirm(ahead.instant());
      noting(registrar, "z").get(10, TimeUnit.SECONDS);
      assertThat(registrar.registry().count(AuditEntry.DECISION)).isZero();
    }
  }

  private static Stream<String> decisions(Registrar registrar) {
    return AuditEntry.history(registrar.registry())
        .filter(entry -> entry.principal().equals(ZOE.name()))
        .map(AuditEntry::action);
  }

  private static int noteMuch(RegistryEdit edit) throws Refusal {
    edit.put(Agent.TYPE, Agent.registered("much", INFO));
    for (int i = 0; i < 300; i++) {
      edit.audit("noted", Agent.TYPE, "much", "note " + i);
    }
    return 300;
  }

  private static CompletableFuture<Outcome<String>> noting(Registrar registrar, String detail) {
    AgentInfo another = new AgentInfo("host-" + detail.hashCode(), 5051, Map.of(), Map.of());
    return registrar.apply(
        edit -> {
          edit.put(Agent.TYPE, Agent.registered("noted", another));
          edit.audit("noted", Agent.TYPE, "noted", detail);
          return "noted";
        },
        Principal.MASTER);
  }

  private static RegistrarOptions.Builder options() {
    return RegistrarOptions.leading(new MasterInfo("m1", "localhost", "", "test"));
  }
}
