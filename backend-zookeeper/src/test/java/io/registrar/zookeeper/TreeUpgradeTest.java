package io.registrar.zookeeper;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.registrar.fixture.zookeeper.EmbeddedServer;
import io.registrar.spi.IncompatibleException;
import io.registrar.spi.RegistryName;
import io.registrar.spi.Storage;
import io.registrar.spi.StorageException;
import io.registrar.spi.StorageSession;
import io.registrar.spi.StorageSettings;
import io.registrar.zookeeper.internal.node.TreeFormat;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.Op;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Nodes of this release, and the next one, which would have one more below the root. */
@Tag("slow")
class TreeUpgradeTest {
  private static final int NEXT = 2;

  private final ZooKeeperStorageProvider now = new ZooKeeperStorageProvider();
  private final ZooKeeperStorageProvider next = new ZooKeeperStorageProvider(nextFormats());
  @AutoClose private EmbeddedServer server;

  static List<TreeFormat> nextFormats() {
    List<TreeFormat> formats = new ArrayList<>(TreeFormat.ALL);
    TreeFormat last = formats.get(formats.size() - 1);
    Set<String> children = new HashSet<>(last.children());
    children.add("notes");
    formats.add(
        new TreeFormat(
            last.number() + 1,
            NEXT,
            children,
            (layout, access) ->
                List.of(
                    Op.create(
                        layout.root() + "/notes", new byte[0], access, CreateMode.PERSISTENT))));
    return formats;
  }

  @BeforeEach
  void start(@TempDir Path directory) throws Exception {
    server = EmbeddedServer.start(directory);
  }

  private Storage open(ZooKeeperStorageProvider provider) throws StorageException {
    return provider.open(
        StorageSettings.read(
            provider,
            RegistryName.DEFAULT,
            Path.of("."),
            Map.of("zk", "zk://" + server.connectString() + "/x")),
        Registries.TIMEOUT);
  }

  private static void write(Storage storage, String value) throws StorageException {
    try (StorageSession session = Registries.lead(storage)) {
      Registries.commit(session, "a", value);
      assertThat(Registries.read(storage)).containsEntry("a", value);
    }
  }

  private void mustBeNext() throws StorageException {
    assertThatThrownBy(() -> open(now))
        .isInstanceOf(IncompatibleException.class)
        .hasMessageContaining("format 3")
        .hasMessageContaining("use the release that created it");
    try (Storage again = open(next)) {
      write(again, "last");
    }
  }

  @Test
  void upgradesOnRequestWhileMastersWrite() throws Exception {
    try (Storage old = open(now);
        Storage standby = open(next);
        Storage leading = open(next)) {
      write(old, "1");
      write(leading, "2");
      leading.upgrade(1, Registries.TIMEOUT);
      open(now).close();
      write(old, "3");
      StorageSession session = Registries.lead(leading);
      Registries.commit(session, "a", "4");
      leading.upgrade(NEXT, Registries.TIMEOUT);
      Registries.commit(session, "a", "5");
      assertThat(Registries.read(standby)).containsEntry("a", "5");
      write(standby, "6");
    }
    mustBeNext();
  }

  @Test
  void concurrentUpgradesApplyOnce() throws Exception {
    open(now).close();
    List<CompletableFuture<Void>> upgrades = new ArrayList<>();
    for (int i = 0; i < 4; i++) {
      upgrades.add(
          CompletableFuture.runAsync(
              () -> {
                try (Storage storage = open(next)) {
                  storage.upgrade(NEXT, Registries.TIMEOUT);
                } catch (StorageException e) {
                  throw new AssertionError(e);
                }
              },
              task -> new Thread(task).start()));
    }
    for (CompletableFuture<Void> upgrade : upgrades) {
      upgrade.get();
    }
    mustBeNext();
  }

  @Test
  void interruptedUpgradeIsResumed() throws Exception {
    try (Storage storage = open(next)) {
      write(storage, "1");
      AtomicInteger requests = new AtomicInteger();
      long session = server.sessions().iterator().next();
      server.beforeEachMultiOf(
          session,
          () -> {
            if (requests.incrementAndGet() == 2) { // the root was read, and is about to be changed
              server.expireSessions();
            }
          });
      storage.upgrade(NEXT, Registries.TIMEOUT);
      assertThat(requests).hasValue(2);
    }
    mustBeNext();
  }
}
