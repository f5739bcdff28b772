package io.registrar.server.fleet;

import io.registrar.RegistryHead;
import io.registrar.cli.migrate.MoveVerb;
import io.registrar.record.Agent;
import io.registrar.spi.RegistryName;
import io.registrar.spi.Snapshot;
import io.registrar.spi.Storage;
import io.registrar.spi.StorageCatalog;
import io.registrar.spi.StorageException;
import io.registrar.spi.StorageProvider;
import io.registrar.spi.StorageSettings;
import io.registrar.spi.StoredRecord;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import picocli.CommandLine;

/**
 * A place that a registry moves from or to.
 *
 * @param provider the name of its storage
 * @param name of the registry there
 * @param options of that storage
 * @param work the masters' work directory there
 */
record MigrationEndpoint(String provider, String name, Map<String, String> options, Path work) {
  private static final Duration TIMEOUT = Duration.ofSeconds(60);

  /** What a master is started with; the work directory aside. */
  List<String> flags() {
    List<String> flags = new ArrayList<>(List.of("--registry=" + provider));
    options.forEach((option, value) -> flags.add("--" + option + "=" + value));
    flags.add("--registry_name=" + name);
    return flags;
  }

  Storage open() throws StorageException {
    StorageProvider named = StorageCatalog.discover().named(provider);
    return named.open(StorageSettings.read(named, new RegistryName(name), work, options), TIMEOUT);
  }

  /** What the head says there, if anything was ever written. */
  Optional<RegistryHead> head() throws StorageException {
    try (Storage storage = open();
        Snapshot snapshot = storage.read(TIMEOUT)) {
      return snapshot.header().isEmpty()
          ? Optional.empty()
          : Optional.of(RegistryHead.of(snapshot));
    }
  }

  /** The ids of all agents there. */
  Set<String> agents() throws StorageException {
    Set<String> agents = new TreeSet<>();
    try (Storage storage = open();
        Snapshot all = storage.read(TIMEOUT)) {
      for (Optional<StoredRecord> next = all.next(); next.isPresent(); next = all.next()) {
        if (next.get().key().kind().equals(Agent.TYPE.kind())) {
          agents.add(next.get().key().id());
        }
      }
    }
    return agents;
  }

  /**
   * How {@code registrar migrate} to this place ends, and what it prints.
   *
   * @param more where from
   */
  LogMasters.Result migrateTo(String... more) {
    StringWriter text = new StringWriter();
    PrintWriter out = new PrintWriter(text);
    List<String> arguments = new ArrayList<>(flags());
    arguments.add("--work_dir=" + work);
    arguments.addAll(List.of(more));
    int status =
        new CommandLine(new MoveVerb(StorageCatalog.discover()).spec())
            .setOut(out)
            .setErr(out)
            .execute(arguments.toArray(String[]::new));
    return new LogMasters.Result(status, text.toString());
  }
}
