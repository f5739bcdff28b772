package io.registrar.example.flags;

import io.registrar.leader.LeaderElector;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;

/**
 * A later version of {@link OnOneDisk}, which migrates its flags, and prints those of a service.
 */
public final class FlagsOfAService {
  private FlagsOfAService() {}

  /** Takes the work directory and the service. */
  public static void main(String[] given) throws Exception {
    if (given.length != 2) {
      System.err.println("usage: FlagsOfAService WORK_DIR SERVICE");
      System.exit(2);
    }
    try (LeaderElector elector =
        LeaderElector.on("leveldb", Path.of(given[0]), Map.of())
            .types(ServiceFlag.TYPE)
            .migrations(ServiceFlag.BY_SERVICE)
            .start()) {
      elector
          .awaitLead(Duration.ofSeconds(30))
          .registry()
          .withPrefix(ServiceFlag.TYPE, given[1] + "/")
          .forEach(System.out::println);
    }
  }
}
