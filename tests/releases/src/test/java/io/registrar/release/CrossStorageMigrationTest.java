package io.registrar.release;

import static org.assertj.core.api.Assertions.assertThat;

import io.registrar.Progress;
import io.registrar.Registrar;
import io.registrar.RegistrarOptions;
import io.registrar.RegistryImport;
import io.registrar.RegistryMove;
import io.registrar.RegistryOrigin.Role;
import io.registrar.fixture.sql.PostgresServer;
import io.registrar.fixture.zookeeper.EmbeddedServer;
import io.registrar.record.MasterInfo;
import io.registrar.snapshot.SnapshotFile;
import io.registrar.spi.Snapshot;
import io.registrar.spi.Storage;
import io.registrar.spi.StoredRecord;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Records of every kind, an embedder's own among them, go from each storage to the next and come
 * back the same to the byte: by a file, and by a move.
 */
@Tag("slow")
class CrossStorageMigrationTest {
  private static final Duration TIMEOUT = Duration.ofSeconds(60);

  @TempDir private Path home;
  @AutoClose private EmbeddedServer zooKeeper;
  private List<Place> places;

  /** A storage, by what it is called and told. */
  private record Place(String provider, Path home, Map<String, String> options) {
    Storage open() throws Exception {
      return OpenedRegistry.open(provider, Files.createDirectories(home), options);
    }
  }

  @BeforeEach
  void startServers() throws Exception {
    zooKeeper = EmbeddedServer.start(home.resolve("zookeeper"));
    PostgresServer postgres = PostgresServer.shared();
    Path first = Release.FIRST.unpack("leveldb-native", home.resolve("first"));
    places =
        List.of(
            new Place("leveldb", first, Map.of()),
            new Place(
                "jdbc",
                home.resolve("jdbc"),
                postgres.options(postgres.url(postgres.createDatabase()))),
            new Place(
                "zookeeper",
                home.resolve("zk"),
                Map.of("zk", "zk://" + zooKeeper.connectString() + "/registrar")),
            new Place("replicated_log", home.resolve("log"), Map.of()),
            new Place("leveldb", home.resolve("last"), Map.of()));
  }

  @Test
  void byAFile() throws Exception {
    for (int i = 1; i < places.size(); i++) {
      Path file = home.resolve(i + ".snapshot");
      try (Storage from = places.get(i - 1).open();
          Snapshot snapshot = from.read(TIMEOUT)) {
        SnapshotFile.save(snapshot, file, Progress.NONE);
      }
      try (Storage to = places.get(i).open()) {
        new RegistryImport(() -> SnapshotFile.open(file), to, Role.COPY, Progress.NONE, TIMEOUT)
            .run();
        assertThat(OpenedRegistry.read(to))
            .as(places.get(i).provider())
            .containsExactlyInAnyOrderElementsOf(Release.FIRST.records());
      }
    }
  }

  @Test
  void byAMove() throws Exception {
    for (int i = 1; i < places.size(); i++) {
      Place next = places.get(i);
      try (Storage from = places.get(i - 1).open();
          Storage to = next.open()) {
        Registrar leader =
            Registrar.recover(
                from, RegistrarOptions.leading(new MasterInfo("m" + i, "", "", "")).build());
        new RegistryMove(
                to, new RegistryMove.Place(next.provider(), "there"), Progress.NONE, TIMEOUT)
            .run(leader);
        assertThat(OpenedRegistry.read(to).stream().filter(CrossStorageMigrationTest::isNoMaster))
            .as(next.provider())
            .containsExactlyInAnyOrderElementsOf(
                Release.FIRST.records().stream()
                    .filter(CrossStorageMigrationTest::isNoMaster)
                    .toList());
      }
    }
  }

  private static boolean isNoMaster(StoredRecord record) {
    return !record.key().kind().equals(MasterInfo.TYPE.kind());
  }
}
