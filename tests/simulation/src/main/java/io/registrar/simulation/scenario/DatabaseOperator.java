package io.registrar.simulation.scenario;

import static io.registrar.simulation.Run.MINUTE;
import static io.registrar.simulation.Run.MS;
import static io.registrar.simulation.Run.SECOND;
import static io.registrar.simulation.Run.sleep;
import static io.registrar.simulation.Run.until;

import io.registrar.MovedRegistry;
import io.registrar.Progress;
import io.registrar.RegistryImport;
import io.registrar.RegistryMove;
import io.registrar.RegistryOrigin;
import io.registrar.leader.StorageSource;
import io.registrar.simulation.Promise;
import io.registrar.simulation.Run;
import io.registrar.simulation.world.Database;
import io.registrar.simulation.world.DatabaseServer;
import io.registrar.simulation.world.Disk;
import io.registrar.simulation.world.Host;
import io.registrar.snapshot.SnapshotFile;
import io.registrar.spi.IncompatibleException;
import io.registrar.spi.Snapshot;
import io.registrar.spi.Storage;
import io.registrar.spi.StorageException;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** What happens only to a registry in a database. The operator's own link is always sound. */
final class DatabaseOperator {
  private static final Duration TIMEOUT = Duration.ofSeconds(20);

  private record Backup(long version, byte[] file) {}

  private final Run run;
  private final Cluster cluster;
  private final Host desk;
  private @Nullable Backup backup;

  DatabaseOperator(Cluster cluster) {
    this.run = cluster.run;
    this.cluster = cluster;
    this.desk = cluster.world.addHost("desk");
  }

  private Database database() {
    return (Database) cluster.model.backend;
  }

  void misbehave(long time) throws Exception {
    DatabaseServer server = database().server;
    if (run.oneIn(2)) {
      server.revokeLease();
    } else {
      cluster.alone(
          List.of(this),
          () -> {
            server.readOnly = true;
            sleep(time);
            server.readOnly = false;
          });
    }
  }

  /** The backup may be that of an earlier call, from before a migration, a move or a restore. */
  void backUpAndRestore(long time) throws Exception {
    awaitWitnesses();
    Backup chosen = backup == null || run.oneIn(2) ? backUp() : backup;
    backup = chosen;
    sleep(time);
    List<Object> all = new ArrayList<>(cluster.machines);
    all.add(this);
    cluster.alone(all, () -> cluster.excuses.hinder(() -> restore(chosen)));
  }

  private Backup backUp() throws StorageException, IOException {
    try (Storage storage = database().server.from(desk).open();
        Snapshot snapshot = storage.read(TIMEOUT)) {
      ByteArrayOutputStream file = new ByteArrayOutputStream();
      SnapshotFile.write(snapshot, file, Progress.NONE);
      return new Backup(snapshot.version(), file.toByteArray());
    }
  }

  private void restore(Backup from) throws StorageException, IOException {
    cluster.machines.forEach(it -> it.stop(run.oneIn(2)));
    try (Storage storage = database().server.from(desk).open()) {
      RegistryImport.Source file =
          () -> SnapshotFile.open("backup", new ByteArrayInputStream(from.file));
      RegistryImport.Imported done =
          new RegistryImport(file, storage, RegistryOrigin.Role.SUCCESSOR, Progress.NONE, TIMEOUT)
              .overwrite(
                  database().server.registry(),
                  former ->
                      SnapshotFile.write(former, OutputStream.nullOutputStream(), Progress.NONE));
      run.note("restored", from.version + " as " + done.version());
      cluster.model.restored(from.version, done.version());
    }
    for (Machine machine : cluster.machines) {
      machine.start(Host.Loss.NOTHING);
    }
  }

  void move() throws Exception {
    awaitWitnesses();
    cluster.alone(
        List.of(this),
        () -> {
          until(() -> !cluster.leaders().isEmpty());
          move(cluster.leaders().get(0).instance);
        });
  }

  /** A witness knows a registry and its successor, so a master must not miss two changes of it. */
  private void awaitWitnesses() throws InterruptedException, IOException {
    until(() -> !cluster.leaders().isEmpty());
    for (Machine machine : cluster.machines) {
      Disk disk = machine.host.disk;
      while (!witnessOn(disk).contains(database().server.registry())) {
        sleep(SECOND);
      }
      disk.keep(disk.directory());
    }
  }

  private static String witnessOn(Disk disk) throws IOException {
    Path witness = disk.directory().resolve("registry.witness");
    return Files.exists(witness) ? Files.readString(witness) : "";
  }

  private void move(Instance leader) throws Exception {
    DatabaseServer old = database().server;
    DatabaseServer target = database().emptyServer();
    StorageSource flags = target.from(leader.host);
    cluster.excuses.hinder(
        () -> {
          Throwable failure =
              leader
                  .ask(
                      "move",
                      Duration.ofMinutes(10),
                      it ->
                          it.move(
                              flags,
                              new RegistryMove.Place("simulated", "another server"),
                              Progress.NONE))
                  .handle((moved, why) -> why)
                  .join();
          run.note("move", failure == null ? "done" : failure.getClass().getSimpleName());
          run.check(
              !(failure instanceof RuntimeException),
              Promise.A_CALL_THROWS_ONLY_WHAT_THE_MANUAL_LISTS,
              failure);
          run.check(
              !(failure instanceof IncompatibleException) || !cluster.excuses.isOnlyHindrance(),
              Promise.A_MOVE_IS_CUT_OFF_ONLY_BY_A_FAULT,
              failure);
          long lastArrival = run.now() + MINUTE;
          until(() -> old.hasMoved() || run.now() > lastArrival);
          if (old.hasMoved()) {
            finish(old, target, failure != null);
          }
        });
  }

  private void finish(DatabaseServer old, DatabaseServer target, boolean wasCutOff)
      throws Exception {
    if (wasCutOff) {
      try (Storage from = old.from(desk).open();
          Storage to = target.from(desk).open()) {
        new MovedRegistry(from, to, TIMEOUT).finish();
      }
    }
    database().server = target;
    for (Machine machine : cluster.machines) {
      if (!machine.instance.leads() || wasCutOff) {
        cluster.alone(
            List.of(machine),
            () -> machine.restart(true, run.between(MS, 20 * SECOND), Host.Loss.NOTHING));
      }
    }
  }
}
