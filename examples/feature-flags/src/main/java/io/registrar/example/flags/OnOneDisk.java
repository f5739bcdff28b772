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
    try (LeaderElector elector =
        LeaderElector.on("leveldb", Path.of(given[0]), Map.of()).types(Flag.TYPE).start()) {
      Registrar registrar = elector.awaitLead(Duration.ofSeconds(30));
      registrar.applyAndWait(new SetFlag(new Flag(given[1], given[2]))).result();
      registrar.registry().all(Flag.TYPE).forEach(System.out::println);
    }
  }
}
