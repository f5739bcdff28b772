package consumer;

import io.registrar.Registrar;
import io.registrar.admin.AdminServer;
import io.registrar.leader.LeaderElector;
import io.registrar.record.RecordType;
import io.registrar.spi.StorageCatalog;
import io.registrar.spi.StorageProvider;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;

/** {@code Counter STORAGE DIRECTORY} counts its own runs, and says what it finds of Registrar. */
public final class Counter {
  record Count(String name, int value) {
    static final RecordType<Count> TYPE = RecordType.json("count", Count.class, Count::name);
  }

  private Counter() {}

  public static void main(String[] given) throws Exception {
    var storages = StorageCatalog.discover().providers().stream().map(StorageProvider::name);
    System.out.println("storages " + storages.sorted().toList());
    try (LeaderElector elector =
        LeaderElector.on(given[0], Path.of(given[1]), Map.of()).types(Count.TYPE).start()) {
      System.out.println("run " + count(elector.awaitLead(Duration.ofMinutes(1))));
      AdminServer admin = AdminServer.start(elector, Map.of("port", "0"));
      for (String path : new String[] {"/", "/metrics", "/status"}) {
        try (InputStream answer = admin.address().resolve(path).toURL().openStream()) {
          System.out.println(new String(answer.readAllBytes(), StandardCharsets.UTF_8));
        }
      }
    }
  }

  private static int count(Registrar registrar) throws Exception {
    return registrar
        .<Integer>applyAndWait(
            edit -> {
              int runs = edit.get(Count.TYPE, "runs").map(Count::value).orElse(0) + 1;
              edit.put(Count.TYPE, new Count("runs", runs));
              return runs;
            })
        .result();
  }
}
