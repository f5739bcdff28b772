package io.registrar.cli;

import io.registrar.admin.AdminServer;
import io.registrar.leader.LeaderElector;
import io.registrar.leader.StorageSource;
import io.registrar.log.ReplicatedLog;
import io.registrar.log.node.LogOptions;
import io.registrar.memory.InMemoryStorage;
import io.registrar.server.master.flag.FlagReader;
import io.registrar.snapshot.BackupOptions;
import io.registrar.spi.StorageCatalog;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;

/** Tries each {@code ENTRANCE=PATH} of its arguments, and prints what came of it on one line. */
public final class PathEntrances {
  private PathEntrances() {}

  public static void main(String[] arguments) {
    for (String argument : arguments) {
      String[] parts = argument.split("=", 2);
      String result = "ok";
      try {
        enter(parts[0], Path.of(parts[1]));
      } catch (Exception e) {
        result = e.toString().replace('\n', ' ');
      }
      System.out.println(argument + " " + result);
    }
  }

  private static void enter(String entrance, Path path) throws Exception {
    switch (entrance) {
      case "elector" -> lead("leveldb", path);
      case "made_absolute" -> lead("leveldb", path.toAbsolutePath());
      case "in_memory" -> lead("in_memory", path);
      case "own_source" -> LeaderElector.on("own", path, InMemoryStorage::new).start().close();
      case "named" -> StorageSource.named("leveldb", path, Map.of()); // as Spark begins
      case "leveldb_path" ->
          StorageSource.named("leveldb", Path.of("/"), Map.of(entrance, path.toString()))
              .open()
              .close();
      case "log" -> ReplicatedLog.open(LogOptions.alone(path)).close();
      case "backups" -> new BackupOptions(path, Duration.ofHours(1), 1);
      case "audit_file" -> {
        try (LeaderElector elector = LeaderElector.on("in_memory", path, Map.of()).start()) {
          AdminServer.start(elector, Map.of("port", "0", entrance, path.toString())).close();
        }
      }
      case "master" ->
          new FlagReader(StorageCatalog.discover())
              .read(new String[] {"--work_dir=" + path}, Map.of());
      case "inspect" -> command("history", "--registry=leveldb", "--work_dir=" + path);
      case "restore" ->
          command(
              "snapshot",
              "restore",
              "/dev/null",
              "--registry_name=registry",
              "--registry=leveldb",
              "--work_dir=" + path);
      case "verify" -> command("snapshot", "verify", path.toString(), "--help");
      case "tck_files" -> command("tck", "--files=" + path, "--help");
      default -> throw new AssertionError(entrance);
    }
  }

  static void lead(String storage, Path work) throws Exception {
    try (LeaderElector elector = LeaderElector.on(storage, work, Map.of()).start()) {
      elector.awaitLead(Duration.ofMinutes(1));
    }
  }

  private static void command(String... arguments) {
    StringWriter said = new StringWriter();
    if (Main.run(new PrintWriter(said), new PrintWriter(said), arguments) != 0) {
      throw new IllegalStateException(said.toString());
    }
  }
}
