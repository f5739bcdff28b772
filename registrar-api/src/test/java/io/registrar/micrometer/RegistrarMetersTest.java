package io.registrar.micrometer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.registrar.Outcome;
import io.registrar.leader.LeaderElector;
import io.registrar.memory.SharedMemory;
import io.registrar.operation.AdmitAgent;
import io.registrar.operation.RemoveAgent;
import io.registrar.record.AgentInfo;
import io.registrar.spi.Storage;
import io.registrar.testing.ForwardingStorage;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class RegistrarMetersTest {
  private final SimpleMeterRegistry meters = new SimpleMeterRegistry();
  @TempDir private Path work;

  @Test
  void reportActivityAndLeadership() throws Exception {
    RegistrarMeters told = new RegistrarMeters(meters);
    SharedMemory memory = new SharedMemory();
    try (LeaderElector elector = LeaderElector.on("memory", work, memory::open).start()) {
      elector.observe(told);
      told.watch(elector);
      await().atMost(Duration.ofSeconds(60)).until(() -> gauge("master.elected") == 1);
      AgentInfo info = new AgentInfo("h", 1, Map.of(), Map.of());
      elector.registrar().orElseThrow().applyAndWait(new AdmitAgent("a", info)).result();
      assertThat(elector.registrar().orElseThrow().applyAndWait(new RemoveAgent("b")))
          .isInstanceOf(Outcome.Refused.class);
      await()
          .atMost(Duration.ofSeconds(60))
          .until(() -> meters.get("registrar.operations").counter().count() == 2);
      assertThat(meters.get("registrar.operations.refused").counter().count()).isOne();
      assertThat(meters.get("registrar.state.store").timer().count()).isOne();
      assertThat(meters.get("registrar.state.fetch").timer().count()).isOne();
      assertThat(gauge("registrar.version")).isEqualTo(2);
      assertThat(gauge("master.in_order")).isOne();
    }
    assertThat(gauge("master.elected")).isZero();
    assertThat(gauge("registrar.queued_operations")).isNaN();
  }

  @Test
  void aStandbyIsInOrderOnlyWhileItCouldTakeOver() throws Exception {
    Duration limit = Duration.ofSeconds(60);
    SharedMemory memory = new SharedMemory();
    try (LeaderElector leader = LeaderElector.on("memory", work, memory::open).start()) {
      leader.awaitLead(limit);
      try (LeaderElector standby = LeaderElector.on("memory", work, memory::open).start()) {
        new RegistrarMeters(meters).watch(standby);
        await().atMost(limit).until(() -> gauge("master.in_order") == 1);
        assertThat(gauge("master.elected")).isZero();
        assertThat(gauge("master.never_leads")).isZero();
        memory.cutOff();
        await().atMost(limit).until(() -> gauge("master.in_order") == 0);
      }
    }
  }

  @Test
  void aMasterThatNeverLeadsSaysSoAndIsInOrder() {
    try (LeaderElector web =
        LeaderElector.on("memory", work, new SharedMemory()::open).neverLead().start()) {
      new RegistrarMeters(meters).watch(web);
      assertThat(gauge("master.never_leads")).isOne();
      await().atMost(Duration.ofSeconds(60)).until(() -> gauge("master.in_order") == 1);
    }
  }

  @Test
  void reportTheEarliestCertificateExpiry() throws Exception {
    try (Storage storage =
        new ForwardingStorage(new SharedMemory().open()) {
          @Override
          public Map<String, Instant> certificates() {
            return Map.of("a", Instant.ofEpochSecond(9), "b", Instant.ofEpochSecond(7));
          }
        }) {
      new RegistrarMeters(meters).watch(storage);
      assertThat(gauge("registrar.storage.certificate.expiry.timestamp.seconds")).isEqualTo(7);
    }
  }

  private double gauge(String name) {
    return meters.get(name).gauge().value();
  }
}
