package io.registrar.release;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.registrar.fixture.sql.MySqlServer;
import io.registrar.leader.StorageSource;
import io.registrar.spi.Storage;
import io.registrar.spi.StorageCatalog;
import io.registrar.spi.StorageException;
import io.registrar.spi.StorageProvider;
import java.io.File;
import java.io.IOException;
import java.lang.reflect.InvocationTargetException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Enumeration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A program that has all classes, and has lost service files in packing, is told the cause. */
class FatJarTest {
  private static final String STORAGES = "META-INF/services/" + StorageProvider.class.getName();

  @TempDir private Path work;

  @ParameterizedTest
  @ValueSource(strings = {"in_memory", "jdbc", "leveldb", "replicated_log", "zookeeper"})
  void aStorageOfOursIsNotCalledAbsent(String storage) {
    assertThatThrownBy(() -> openWithout(STORAGES, storage, Map.of()))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageContainingAll(
            "'" + storage + "' is on the class path",
            STORAGES,
            "ServicesResourceTransformer",
            "mergeServiceFiles");
  }

  @Test
  void ofAnotherStorageTheCauseIsSuggested() {
    assertThatThrownBy(() -> openWithout(STORAGES, "mvstore", Map.of()))
        .hasMessageContainingAll("no registry storage named 'mvstore'", STORAGES);
  }

  @Test
  void aStorageThatWasLeftOutOnPurposeIsAbsent() {
    assertThatThrownBy(() -> StorageCatalog.of(List.of()).named("jdbc"))
        .hasMessageContaining(
            "named 'jdbc' on the class path: add the dependency io.registrar:backend-jdbc;");
  }

  @Test
  void aServiceFileThatWasNotRelocatedIsNamed() throws Exception {
    Files.createDirectories(work.resolve(STORAGES).getParent());
    Files.writeString(work.resolve(STORAGES), "org.example.NameBeforeRelocation");
    assertThatThrownBy(() -> openWithout("nothing", "jdbc", Map.of()))
        .hasMessageContainingAll("NameBeforeRelocation", "ServicesResourceTransformer");
  }

  @Test
  @Tag("slow")
  void mariaDbsDriverWithoutItsWaysToLogIn() throws Exception {
    MySqlServer server = MySqlServer.shared(MySqlServer.Flavour.MARIADB);
    String database = server.createDatabase();
    server.sql(
        "",
        "install soname 'auth_ed25519'; create user packed identified via ed25519 using password('"
            + Files.readString(server.passwordFile())
            + "'); grant all on "
            + database
            + ".* to packed");
    Map<String, String> options = new HashMap<>(server.options(server.url(database)));
    options.put("jdbc_user", "packed");
    assertThat(openWithout("META-INF/services/java.sql.Driver", "jdbc", options)).isEqualTo(0L);
    assertThatThrownBy(() -> openWithout("META-INF/services/org.mariadb.", "jdbc", options))
        .hasMessageContainingAll("AuthenticationPluginFactory", "merge the service files");
  }

  /** Runs {@link Program} among copies of all classes, without the files of this prefix. */
  private Object openWithout(String lost, String storage, Map<String, String> options)
      throws Exception {
    List<URL> path = new ArrayList<>(List.of(work.toUri().toURL()));
    for (String entry : System.getProperty("java.class.path").split(File.pathSeparator, -1)) {
      path.add(Path.of(entry).toUri().toURL());
    }
    try (URLClassLoader packed =
        new URLClassLoader(path.toArray(URL[]::new), ClassLoader.getPlatformClassLoader()) {
          @Override
          public URL findResource(String name) {
            return name.startsWith(lost) ? null : super.findResource(name);
          }

          @Override
          public Enumeration<URL> findResources(String name) throws IOException {
            return name.startsWith(lost)
                ? Collections.emptyEnumeration()
                : super.findResources(name);
          }
        }) {
      return packed
          .loadClass(Program.class.getName())
          .getMethod("open", String.class, Path.class, Map.class)
          .invoke(null, storage, work, options);
    } catch (InvocationTargetException e) {
      throw e.getCause() instanceof Exception thrown ? thrown : e;
    }
  }

  /** The packed program. */
  public static final class Program {
    private Program() {}

    /** The version that the storage holds. */
    public static long open(String name, Path work, Map<String, String> options)
        throws StorageException {
      try (Storage storage = StorageSource.named(name, work, options).open();
          var snapshot = storage.read(Duration.ofMinutes(1))) {
        return snapshot.version();
      }
    }
  }
}
