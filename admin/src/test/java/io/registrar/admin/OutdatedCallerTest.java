package io.registrar.admin;

import static io.registrar.admin.CallingMasters.LONG;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.registrar.RegistrarObserver;
import io.registrar.UnreachableException;
import io.registrar.leader.ElectorBuilder;
import io.registrar.leader.LeaderElector;
import io.registrar.leader.NamedOperation;
import io.registrar.memory.SharedMemory;
import io.registrar.record.Migration;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A standby that refuses the records cannot read the leader's address in them. */
class OutdatedCallerTest {
  private static final NamedOperation<String, String> ECHO =
      NamedOperation.of("echo", String.class, String.class, text -> edit -> text);

  private final SharedMemory memory = new SharedMemory();
  @TempDir private Path work;

  private LeaderElector start(String branch) {
    ElectorBuilder builder = EmbeddedMaster.on(memory, work.resolve(branch));
    return EmbeddedMaster.elector(
        builder.operations(ECHO).migrations(Migration.of(1, branch)), RegistrarObserver.NONE);
  }

  @Test
  @Tag("slow")
  void itNamesItsOwnTroubleAndDoesNotBlameTheLeader() throws Exception {
    try (LeaderElector leader = start("main")) {
      new EmbeddedMaster(leader, Map.of()).awaitLeads();
      try (LeaderElector standby = start("hotfix")) {
        new EmbeddedMaster(standby, Map.of()).awaitStatus("/health/live", 200);

        await()
            .atMost(LONG)
            .untilAsserted(
                () ->
                    assertThatThrownBy(() -> standby.applyAndWait(ECHO, "a", Duration.ofSeconds(2)))
                        .isInstanceOf(UnreachableException.class)
                        .hasMessageContaining("cannot look up the leader's admin port")
                        .hasMessageContaining("another migration 1"));
      }
    }
  }
}
