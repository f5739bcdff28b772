package io.registrar.example.flags;

import io.registrar.Registrar;
import io.registrar.leader.LeaderElector;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;

/** The first step, a program that ends: {@code OnOneDisk WORK_DIR NAME VALUE} sets one flag. */
final class OnOneDisk {
  private OnOneDisk() {}

  public static void main(String[] given) throws Exception {
    Path workDir = Path.of(given[0]);
    String name = given[1];
    String value = given[2];
    try (LeaderElector elector =
        LeaderElector.on("leveldb", workDir, Map.of()).types(Flag.TYPE).start()) {
      Registrar registrar = elector.awaitLead(Duration.ofSeconds(30));
      registrar.applyAndWait(new SetFlag(new Flag(name, value))).result();
      registrar.registry().all(Flag.TYPE).forEach(System.out::println);
    }
  }
}
