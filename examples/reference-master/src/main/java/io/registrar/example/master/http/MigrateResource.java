package io.registrar.example.master.http;

import io.javalin.http.Context;
import io.registrar.Registrar;
import io.registrar.RegistrarException;
import io.registrar.RegistryMove;
import io.registrar.RegistryMove.Moved;
import io.registrar.Witness;
import io.registrar.example.master.Leader;
import io.registrar.example.master.access.Permission;
import io.registrar.example.master.flag.MasterFlags;
import io.registrar.spi.Capability;
import io.registrar.spi.RegistryName;
import io.registrar.spi.Storage;
import io.registrar.spi.StorageCatalog;
import io.registrar.spi.StorageException;
import io.registrar.spi.StorageProvider;
import io.registrar.spi.StorageSettings;
import jakarta.inject.Inject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Moves the registry of the leading master to another storage: {@code /migrate}. Only the leader
 * can do it where one process alone may open the storage. It answers with lines of JSON as it goes
 * on, and then this master ends.
 */
final class MigrateResource implements Resource {
  private static final List<String> FIELDS =
      List.of("registry", "registryName", "workDir", "options");
  private static final Logger LOG = LoggerFactory.getLogger(MigrateResource.class);
  private static final long EVERY_RECORDS = 50_000;

  private final Leader leader;
  private final MasterFlags flags;

  @Inject
  MigrateResource(Leader leader, MasterFlags flags) {
    this.leader = leader;
    this.flags = flags;
  }

  @Override
  public void install(Routes routes) {
    routes.post("/migrate", Permission.ADMINISTER, this::move);
  }

  private void move(Context ctx) throws IOException {
    Target target = target(JsonBody.parse(RequestBody.read(ctx), FIELDS));
    Registrar registrar = Changes.registrar(leader);
    try (ProgressLines lines = ProgressLines.answer(ctx)) {
      try (Storage storage = target.provider().open(target.settings(), flags.fetchTimeout())) {
        if (!storage.capabilities().contains(Capability.DURABLE)) {
          lines.failed("--registry=" + target.provider().name() + " forgets all when it is closed");
          return;
        }
        RegistryMove move =
            new RegistryMove(
                storage,
                new RegistryMove.Place(target.provider().name(), target.flags()),
                (done, all) -> tell(lines, done, all),
                flags.storeTimeout());
        Moved moved = move.run(registrar);
        target.remember(storage, flags.fetchTimeout());
        lines.waitingFor(
            String.format(
                Locale.ROOT,
                "%,d records are at their new place, as registry %s; changes were held for %d ms",
                moved.records(),
                moved.registry(),
                moved.held().toMillis()));
        lines.waitingFor("start the masters with " + target.flags());
        lines.done();
      } catch (StorageException | RegistrarException | IllegalArgumentException e) {
        lines.failed("the registry was not moved: " + e.getMessage());
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
        lines.failed("this master stops; begin the move again once one leads");
      }
    }
  }

  private static void tell(ProgressLines lines, long done, long all) {
    if (done >= EVERY_RECORDS) {
      lines.waitingFor(String.format(Locale.ROOT, "sent %,d of %,d records", done, all));
    }
  }

  private Target target(JsonBody body) {
    try {
      StorageProvider provider = StorageCatalog.discover().named(body.text("registry"));
      RegistryName name =
          body.findText("registryName").map(RegistryName::new).orElse(RegistryName.DEFAULT);
      Path directory =
          body.findText("workDir").map(Path::of).orElseGet(() -> flags.workDirectory().path());
      Map<String, String> options = body.texts("options");
      StorageSettings settings = StorageSettings.read(provider, name, directory, options);
      return new Target(provider, settings, options);
    } catch (IllegalArgumentException | IllegalStateException e) {
      throw RequestException.malformed(String.valueOf(e.getMessage()));
    }
  }

  private record Target(
      StorageProvider provider, StorageSettings settings, Map<String, String> options) {
    /** Marks another work directory than this master's as that of a master with this registry. */
    void remember(Storage filled, Duration timeout) throws StorageException {
      Path directory = settings.workDirectory();
      try {
        if (Files.isDirectory(directory)) {
          Witness.in(directory, provider.name()).begin(filled, timeout);
        }
      } catch (IOException e) {
        LOG.warn("the registry has moved, but {} cannot be written", directory, e);
      }
    }

    /** What a master is to be started with. */
    String flags() {
      StringBuilder flags = new StringBuilder("--registry=").append(provider.name());
      options.forEach((name, text) -> flags.append(" --" + name + "=" + text));
      if (!settings.registry().equals(RegistryName.DEFAULT)) {
        flags.append(" --registry_name=").append(settings.registry().text());
      }
      return flags.append(" --work_dir=").append(settings.workDirectory()).toString();
    }
  }
}
