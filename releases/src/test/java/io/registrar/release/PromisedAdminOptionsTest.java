package io.registrar.release;

import static org.assertj.core.api.Assertions.catchIllegalArgumentException;

import io.registrar.RegistrarOptions;
import io.registrar.admin.AdminServer;
import io.registrar.leader.LeaderElector;
import io.registrar.leader.LeaderOptions;
import io.registrar.memory.SharedMemory;
import io.registrar.record.MasterInfo;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/**
 * The admin port takes the options that it took. Spring Boot and Spark offer them as properties.
 */
class PromisedAdminOptionsTest {
  @Test
  void theRefusalOfAnUnknownOptionListsThem() throws IOException {
    RegistrarOptions me = RegistrarOptions.leading(new MasterInfo("me", "", "", "")).build();
    try (LeaderElector elector =
        LeaderElector.start(new SharedMemory()::open, LeaderOptions.of(me), registrar -> {})) {
      String refusal =
          catchIllegalArgumentException(() -> AdminServer.start(elector, Map.of("unknown", "")))
              .getMessage();
      PromisedLines.check("admin-options", List.of(refusal.split("; it has ", 2)[1].split(", ")));
    }
  }
}
