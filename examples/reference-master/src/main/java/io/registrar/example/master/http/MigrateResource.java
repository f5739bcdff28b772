package io.registrar.example.master.http;

import io.javalin.http.Context;
import io.registrar.Progress;
import io.registrar.Registrar;
import io.registrar.RegistrarException;
import io.registrar.RegistryMove;
import io.registrar.RegistryMove.Moved;
import io.registrar.Witness;
import io.registrar.disk.DurableNames;
import io.registrar.example.master.Leader;
import io.registrar.example.master.StorageLocation;
import io.registrar.example.master.StorageSwitch;
import io.registrar.example.master.access.Permission;
import io.registrar.example.master.flag.MasterFlags;
import io.registrar.example.master.flag.WorkDirectory;
import io.registrar.internal.LocationFlags;
import io.registrar.internal.Sharing;
import io.registrar.spi.IncompatibleException;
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
import java.util.Optional;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Moves the registry of the leading master to another storage: {@code /migrate}. Progress is
 * streamed as lines of JSON. The master then exits, unless {@code keepLeading} is set.
 */
final class MigrateResource implements Resource {
  private static final List<String> FIELDS =
      List.of("registry", "registryName", "workDir", "options", "keepLeading");
  private static final Logger LOG = LoggerFactory.getLogger(MigrateResource.class);
  private static final long EVERY_RECORDS = 50_000;

  private final Leader leader;
  private final MasterFlags flags;
  private final StorageSwitch storageSwitch;

  @Inject
  MigrateResource(Leader leader, MasterFlags flags, StorageSwitch storageSwitch) {
    this.leader = leader;
    this.flags = flags;
    this.storageSwitch = storageSwitch;
  }

  @Override
  public void install(Routes routes) {
    routes.post("/migrate", Permission.ADMINISTER, this::move);
  }

  private void move(Context ctx) throws IOException {
    JsonBody body = JsonBody.parse(RequestBody.read(ctx), FIELDS);
    Target target = target(body);
    boolean keepLeading = body.isTrue("keepLeading");
    if (keepLeading) {
      requireOwnDirectory(target.settings().workDirectory());
    }
    Registrar registrar = Changes.registrar(leader);
    try (ProgressLines lines = ProgressLines.answer(ctx)) {
      try {
        requireLasting(target);
        target.provider().checkTarget(target.settings());
        if (keepLeading) {
          moveAndLead(target, lines);
        } else {
          moveAndExit(registrar, target, lines);
        }
      } catch (StorageException | RegistrarException | IllegalArgumentException e) {
        lines.failed("the registry was not moved: " + e.getMessage());
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
        lines.failed("this master is stopping; retry the move once there is a new leader");
      }
    }
  }

  /** The lock and the witness of a running master cannot change directory. */
  private void requireOwnDirectory(Path given) throws IOException {
    Path own = flags.workDirectory().path();
    if (!Files.isDirectory(given) || !Files.isSameFile(given, own)) {
      throw RequestException.malformed(
          "a master that keeps leading also keeps its work directory, "
              + own
              + "; omit --work_dir="
              + given);
    }
  }

  /** A master without {@code --work_dir} deletes its own when it exits. */
  private void requireLasting(Target target) throws IncompatibleException {
    if (flags.workDirectory() instanceof WorkDirectory.Temporary temporary
        && target.paths().anyMatch(path -> path.normalize().startsWith(temporary.path()))) {
      throw new IncompatibleException(
          "this master's work directory, "
              + temporary.path()
              + ", is deleted when it exits; give --work_dir=PATH, and no path within that one");
    }
  }

  private void moveAndExit(Registrar registrar, Target target, ProgressLines lines)
      throws StorageException, RegistrarException, InterruptedException {
    try (Storage storage = target.provider().open(target.settings(), flags.fetchTimeout())) {
      StorageSwitch.requireDurable(target.location(), storage);
      Progress progress = (done, all) -> reportProgress(lines, done, all);
      Moved moved =
          new RegistryMove(storage, target.place(), progress, flags.storeTimeout()).run(registrar);
      target.writeWitness(storage, flags.fetchTimeout());
      lines.waitingFor(summary(moved));
      lines.waitingFor(Sharing.of(storage).advice());
      lines.waitingFor(Sharing.of(storage).start(target.flags()));
      lines.done();
    }
  }

  private void moveAndLead(Target target, ProgressLines lines)
      throws StorageException, RegistrarException, InterruptedException {
    StorageSwitch.Result result =
        storageSwitch.move(
            target.location(), target.place(), (done, all) -> reportProgress(lines, done, all));
    lines.waitingFor(summary(result.moved()));
    lines.waitingFor(result.sharing().advice());
    if (result.takeover().isEmpty()) {
      lines.failed(
          "the registry has moved, but this master does not lead it (see its log); "
              + result.sharing().start(target.flags()));
      return;
    }
    lines.waitingFor(
        "this master leads there after another " + result.takeover().get().toMillis() + " ms");
    lines.waitingFor("from now on, " + result.sharing().start(target.flags()));
    lines.done();
  }

  private static String summary(Moved moved) {
    return String.format(
        Locale.ROOT,
        "%,d records were moved to the new storage, as registry %s; changes were held for %d ms",
        moved.records(),
        moved.registry(),
        moved.held().toMillis());
  }

  private static void reportProgress(ProgressLines lines, long done, long all) {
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
      Map<String, String> options = LocationFlags.absolute(provider, body.texts("options"));
      StorageSettings settings =
          StorageSettings.read(provider, name, directory.toAbsolutePath(), options);
      return new Target(provider, settings, options);
    } catch (IllegalArgumentException | IllegalStateException e) {
      throw RequestException.malformed(String.valueOf(e.getMessage()));
    }
  }

  private record Target(
      StorageProvider provider, StorageSettings settings, Map<String, String> options) {
    StorageLocation location() {
      return new StorageLocation(provider, settings);
    }

    RegistryMove.Place place() {
      return new RegistryMove.Place(provider.name(), flags());
    }

    /** Writes a witness into the target's work directory, so that a master accepts it. */
    void writeWitness(Storage filled, Duration timeout) throws StorageException {
      Path directory = settings.workDirectory();
      try {
        DurableNames.make(directory);
        Witness.in(directory, provider.name()).begin(filled, timeout);
      } catch (IOException e) {
        LOG.warn("the registry has moved, but {} cannot be written", directory, e);
      }
    }

    /** The flags that start a master on the target storage. */
    String flags() {
      return LocationFlags.text(
          provider, options, settings.registry(), Optional.of(settings.workDirectory()));
    }

    Stream<Path> paths() {
      return Stream.concat(
          Stream.of(settings.workDirectory()),
          LocationFlags.paths(provider, options).values().stream());
    }
  }
}
