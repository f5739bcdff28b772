package io.registrar.release;

import static org.assertj.core.api.Assertions.catchIllegalArgumentException;

import io.registrar.admin.AdminServer;
import io.registrar.leader.LeaderElector;
import io.registrar.memory.SharedMemory;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * The admin port takes the options that it took. Spring Boot and Spark offer them as properties.
 */
class PromisedAdminOptionsTest {
  @Test
  void theRefusalOfAnUnknownOptionListsThem(@TempDir Path work) throws IOException {
    try (LeaderElector elector =
        LeaderElector.on("memory", work, new SharedMemory()::open).start()) {
      String refusal =
          catchIllegalArgumentException(() -> AdminServer.start(elector, Map.of("unknown", "")))
              .getMessage();
      PromisedLines.check("admin-options", List.of(refusal.split("; it has ", 2)[1].split(", ")));
    }
  }
}
