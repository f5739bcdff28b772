package io.registrar.architecture;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.registrar.fixture.checkout.Checkout;
import io.registrar.internal.base.library.Library;
import java.io.File;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.jar.JarFile;
import java.util.jar.Manifest;
import java.util.stream.Stream;
import org.apache.zookeeper.server.ServerCnxnFactory;
import org.apache.zookeeper.server.ZooKeeperServer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What a host is told whose own, older jars have replaced ours. The POM fetches those jars. */
class OldLibrariesTest {
  private static ServerCnxnFactory zooKeeper;

  @TempDir Path work;

  @BeforeAll
  static void startZooKeeper(@TempDir File data) throws Exception {
    zooKeeper = ServerCnxnFactory.createFactory(new InetSocketAddress("127.0.0.1", 0), 0);
    zooKeeper.startup(new ZooKeeperServer(data, data, 2000));
  }

  @AfterAll
  static void stopZooKeeper() {
    zooKeeper.shutdown();
  }

  @ParameterizedTest
  @CsvSource({
    "JACKSON, constant type, jackson-core-2.17.2 jackson-databind-2.17.2",
    "JACKSON, constant type, jackson-core-2.17.2",
    "JACKSON, constant type, jackson-databind-2.13.5",
    "JACKSON, constant type, jackson-annotations-2.17.2",
    "PCOLLECTIONS, elector elector, pcollections-3.1.4",
    "HIKARI, jdbc jdbc, HikariCP-2.5.1",
    "CURATOR, zookeeper zookeeper, curator-recipes-5.2.0",
    "ZOOKEEPER, zookeeper zookeeper, zookeeper-3.4.14",
    "JETTY, admin admin, jetty-server-11.0.26"
  })
  @Tag("slow")
  void theFirstAndTheSecondUseNameWhatIsFoundAndNeeded(Library library, String parts, String jars)
      throws Exception {
    try (URLClassLoader loader = with(jars.split(" "))) {
      for (String part : parts.split(" ")) {
        assertThatThrownBy(() -> start(loader, part))
            .hasMessageContaining(library.floor() + " or newer")
            .hasMessageContainingAll(jars.split(" "));
      }
    }
  }

  @Test
  void anOldLibraryThatSufficesOrIsNotUsedIsNotRefused() throws Exception {
    try (URLClassLoader loader =
        with(
            "jackson-databind-2.17.2",
            "jetty-server-11.0.26",
            "curator-recipes-5.2.0",
            "HikariCP-2.5.1")) {
      assertThat(start(loader, "constant")).isEqualTo("seat");
      assertThat(start(loader, "elector")).isEqualTo("led");
    }
  }

  @Test
  void noLibraryIsBlamedForAClassOfTheApplication() {
    LinkageError failure = new NoClassDefFoundError("shop/Price");
    assertThat(Library.explain(failure, Host.class, Library.values())).isSameAs(failure);
  }

  @Test
  void theManualNamesTheSameVersions() throws IOException {
    Stream<String> table =
        Files.readAllLines(Checkout.file("docs/packaging.md")).stream()
            .dropWhile(line -> !line.startsWith("| every backend"))
            .takeWhile(line -> line.startsWith("|"))
            .flatMap(row -> Stream.of(row.split("\\|")[2].strip().split(", ")))
            .filter(floor -> !floor.matches("(SLF4J|commons-io|Guava) .*"));
    assertThat(table)
        .containsExactlyInAnyOrderElementsOf(
            Stream.of(Library.values()).map(Library::floor).toList());
  }

  private Object start(ClassLoader loader, String part) throws Exception {
    Thread thread = Thread.currentThread();
    ClassLoader before = thread.getContextClassLoader();
    thread.setContextClassLoader(loader);
    try {
      var host = loader.loadClass(Host.class.getName()).getConstructors()[0];
      return ((Callable<?>) host.newInstance(part, work, zooKeeper.getLocalPort())).call();
    } finally {
      thread.setContextClassLoader(before);
    }
  }

  private static URLClassLoader with(String... jars) throws IOException {
    List<URL> path = new ArrayList<>();
    for (String entry : System.getProperty("java.class.path").split(File.pathSeparator)) {
      // Logback would take longer to start than all the rest.
      if (!entry.contains("logback") && !bringsOtherJars(entry)) {
        path.add(Path.of(entry).toUri().toURL());
      }
    }
    for (String jar : jars) {
      String anyVersion = ".*/" + jar.substring(0, jar.lastIndexOf('-')) + "-[\\d.]+jar";
      assertThat(path.removeIf(url -> url.getPath().matches(anyVersion))).as(jar).isTrue();
      path.add(0, Path.of("target/old-libraries", jar + ".jar").toRealPath().toUri().toURL());
    }
    return new URLClassLoader(path.toArray(URL[]::new), ClassLoader.getPlatformClassLoader());
  }

  private static boolean bringsOtherJars(String entry) throws IOException {
    if (!entry.endsWith(".jar")) {
      return false;
    }
    try (JarFile jar = new JarFile(entry)) {
      Manifest manifest = jar.getManifest();
      return manifest != null && manifest.getMainAttributes().getValue("Class-Path") != null;
    }
  }
}
