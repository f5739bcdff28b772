package io.registrar.server.fleet;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * A log grows and shrinks by the operator's command while a fleet is at work: real processes, each
 * with its own disk. The leader has every record that was acknowledged.
 */
@Tag("long")
class LogGrowthTest {
  private static final int AGENTS = 300;

  @TempDir private Path directory;

  /** The first two learn at once: an empty member waits for a while before it takes part. */
  @Test
  @Timeout(value = 900, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
  void oneBecomesFiveAndThree() throws Exception {
    try (LogMasters masters = new LogMasters(directory)) {
      masters.first();
      masters.awaitLeader();
      try (FleetProcess fleet =
          FleetProcess.start(masters.addresses(), AGENTS, directory.resolve("fleet.log"))) {
        masters.join(2);
        masters.join(3);
        masters.change("promote", 2);
        masters.change("promote", 3);
        masters.grow(4);
        masters.grow(5);
        masters.awaitWork(fleet, 500);
        assertThat(masters.voters()).containsExactly(1, 2, 3, 4, 5);
        assertThat(fleet.check().problems()).isEmpty();
        for (int id : List.of(2, 4)) {
          masters.change("remove", id);
          masters.remove(id).terminate();
          masters.awaitWork(fleet, 500);
          assertThat(fleet.check().problems()).isEmpty();
        }
      }
      assertThat(masters.voters()).containsExactly(1, 3, 5);
    }
  }
}
