package io.registrar.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.registrar.Registrar;
import io.registrar.RegistrarOptions;
import io.registrar.fixture.sql.PostgresServer;
import io.registrar.record.MasterInfo;
import io.registrar.spi.Candidate;
import io.registrar.spi.Leadership;
import io.registrar.spi.RegistryName;
import io.registrar.spi.Storage;
import io.registrar.spi.StorageCatalog;
import io.registrar.spi.StorageProvider;
import io.registrar.spi.StorageSettings;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A storage that keeps nothing on this machine is read and filled without a work directory. */
class SharedStorageTest {
  private static final Duration TIMEOUT = Duration.ofSeconds(60);

  private final StringWriter said = new StringWriter();
  private Map<String, String> options = Map.of();

  @Test
  @Tag("slow")
  void aDatabaseIsSavedRestoredAndMovedWithin(@TempDir Path directory) throws Exception {
    PostgresServer server = PostgresServer.shared();
    options = server.options(server.url(server.createDatabase()));
    lead();
    String file = directory.resolve("file").toString();
    succeed("snapshot", "save", file);
    succeed("snapshot", "restore", file, "--registry_name=copy");
    succeed("verify", "--registry_name=copy");
    StringBuilder flags = new StringBuilder("registry=jdbc\nport=5050\n");
    options.forEach((name, text) -> flags.append(name).append('=').append(text).append('\n'));
    Path from = Files.writeString(directory.resolve("flags"), flags);
    succeed("migrate", "--from=" + from, "--registry_name=other");
    assertThat(said.toString()).contains("start the masters with --registry=jdbc", "=other");
    String[] back = {"migrate", "--from=" + from, "--registry_name=other", "--back"};
    try (Storage target = open(new RegistryName("other"))) {
      Leadership lease =
          target.election().campaign(new Candidate("m", "http://m"), TIMEOUT).orElseThrow();
      assertThat(run(back)).isNotZero();
      assertThat(said.toString()).contains("a master leads at http://m");
      lease.resign();
    }
    succeed(back);
    succeed("verify");
    assertThat(said.toString()).endsWith("ACTIVE: no problems found\n");
  }

  private Storage open(RegistryName name) throws Exception {
    StorageProvider jdbc = StorageCatalog.discover().named("jdbc");
    return jdbc.open(StorageSettings.read(jdbc, name, Path.of("."), options), TIMEOUT);
  }

  private void lead() throws Exception {
    RegistrarOptions leading = RegistrarOptions.leading(new MasterInfo("m", "", "", "")).build();
    try (Storage storage = open(RegistryName.DEFAULT)) {
      Registrar.recover(storage, leading).close();
    }
  }

  private void succeed(String... verb) {
    assertThat(run(verb)).as(said.toString()).isZero();
  }

  private int run(String... verb) {
    PrintWriter out = new PrintWriter(said, true);
    Stream<String> place =
        options.entrySet().stream().map(given -> "--" + given.getKey() + "=" + given.getValue());
    String[] all =
        Stream.concat(Stream.concat(Stream.of(verb), Stream.of("--registry=jdbc")), place)
            .toArray(String[]::new);
    return Main.run(out, out, all);
  }
}
