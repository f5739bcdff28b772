package io.registrar.spring;

import static org.awaitility.Awaitility.await;

import io.registrar.leader.LeaderElector;
import io.registrar.memory.SharedMemory;
import java.nio.file.Path;
import java.time.Duration;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.health.contributor.Status;

/** What Actuator says of a standby. */
class StarterHealthTest {
  private static final Duration PATIENCE = Duration.ofMinutes(1);
  @TempDir private Path work;
  private final SharedMemory memory = new SharedMemory();

  @Test
  void aStandbyIsUpWhileItReachesTheStorage() {
    try (LeaderElector leader = start("leader")) {
      await().atMost(PATIENCE).until(() -> leader.registrar().isPresent());
      try (LeaderElector standby = start("standby")) {
        Supplier<String> health = () -> HealthReport.of(standby, ForwardingState.OFF).status();
        awaitStatus(health, Status.UP);
        memory.cutOff();
        awaitStatus(health, Status.OUT_OF_SERVICE);
        memory.reconnect();
        awaitStatus(health, Status.UP);
      }
    }
  }

  private static void awaitStatus(Supplier<String> health, Status status) {
    await().atMost(PATIENCE).until(health::get, status.getCode()::equals);
  }

  private LeaderElector start(String name) {
    return LeaderElector.on("memory", work.resolve(name), memory::open)
        .copyAge(Duration.ofSeconds(1))
        .start();
  }
}
