package io.registrar.archive;

import static org.assertj.core.api.Assertions.assertThat;

import io.registrar.fixture.checkout.Checkout;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * The same scripts in a checkout, where what they start may be missing, or not of these sources.
 */
class CheckoutScriptsTest {
  @TempDir private Path directory;
  private Path root;
  private Path target;
  private Map<String, String> environment;

  @BeforeEach
  void checkOut() throws IOException {
    checkOutAs("checkout");
  }

  private void checkOutAs(String name) throws IOException {
    root = directory.resolve(name);
    target = root.resolve("server/reference-master/target");
    Path scripts = Checkout.file("bin").toRealPath();
    Files.createDirectories(root.resolve("bin/lib"));
    for (String script : new String[] {"reference-master", "benchmark", "lib/launch.sh"}) {
      Files.copy(scripts.resolve(script), root.resolve("bin").resolve(script));
    }
    Files.writeString(
        root.resolve("pom.xml"), "<project>\n  <revision>0.2.0</revision>\n</project>");
    make(root.resolve("server/reference-master/src/main/Main.java"));
    for (String part : new String[] {"registrar-api", "admin", "tck", "backend-leveldb"}) {
      make(root.resolve(part).resolve("src/main/Part.java"));
    }

    Path tools = directory.resolve("tools");
    ProcessResult.script(tools.resolve("java"), "printf '%s\\n' \"$@\"");
    ProcessResult.script(
        tools.resolve("mvn"), "mkdir -p '" + target + "/lib'\ntouch '" + jar("0.2.0") + "'");
    environment = Map.of("PATH", tools + ":/usr/bin:/bin");
  }

  private Path jar(String version) {
    return target.resolve("reference-master-" + version + ".jar");
  }

  private static Path make(Path file) throws IOException {
    Files.createDirectories(file.getParent());
    return Files.writeString(file, "");
  }

  private ProcessResult start() throws Exception {
    return ProcessResult.of(environment, root.resolve("bin/reference-master").toString());
  }

  @Test
  void theJarOfAnotherVersionIsNotStarted() throws Exception {
    make(jar("0.1.0"));
    Files.createDirectories(target.resolve("lib"));
    ProcessResult ran = start();
    assertThat(ran.err()).contains("first use of version 0.2.0");
    assertThat(ran.out()).contains(jar("0.2.0").toString()).doesNotContain("0.1.0");
    assertThat(start().err()).isEmpty();
  }

  @Test
  void theFirstBuildLoadsNoChecker() throws Exception {
    ProcessResult.script(directory.resolve("tools/mvn"), "echo installed Maven \"$@\"");
    assertThat(start().err()).contains("installed Maven", "-Punchecked");
  }

  @Test
  void withoutMavenTheWrapperBuilds() throws Exception {
    Path tools = directory.resolve("tools");
    Files.delete(tools.resolve("mvn"));
    for (String program : new String[] {"dirname", "readlink", "sed"}) {
      Path usual = Path.of("/usr/bin", program);
      Files.createSymbolicLink(
          tools.resolve(program), Files.exists(usual) ? usual : Path.of("/bin", program));
    }
    environment = Map.of("PATH", tools.toString());
    ProcessResult.script(root.resolve("mvnw"), "echo wrapper \"$@\"");
    ProcessResult ran = start();
    assertThat(ran.err()).contains("wrapper", "-Punchecked");
    assertThat(ran.out()).contains(jar("0.2.0").toString());
  }

  @Test
  void sourcesThatHaveChangedAreNamed() throws Exception {
    make(jar("0.2.0"));
    Files.createDirectory(target.resolve("lib"));
    assertThat(start().err()).isEmpty();
    Files.setLastModifiedTime(jar("0.2.0"), FileTime.from(Instant.EPOCH));
    Files.setLastModifiedTime(target.resolve("lib"), FileTime.from(Instant.EPOCH));
    ProcessResult ran = start();
    assertThat(ran.err()).contains("the sources have changed since this was built");
    assertThat(ran.status()).isZero();
  }

  @Test
  void aBuildThatReplacedOnlyALibraryIsCurrent() throws Exception {
    Files.setLastModifiedTime(make(jar("0.2.0")), FileTime.from(Instant.EPOCH));
    make(target.resolve("lib/registrar-api-0.2.0.jar"));
    assertThat(start().err()).isEmpty();
  }

  @Test
  void theBenchmarkSendsWarningsOfJavaToStandardErrorToo() throws Exception {
    make(root.resolve("benchmarks/target/classpath"));
    ProcessResult ran = ProcessResult.of(environment, root.resolve("bin/benchmark").toString());
    assertThat(ran.lines()).startsWith("-Xlog:all=off:stdout", "-Xlog:all=warning:stderr");
  }

  @Test
  void aColonInThePathIsNamed() throws Exception {
    checkOutAs("12:30");
    ProcessResult ran = start();
    assertThat(ran.status()).isEqualTo(3);
    assertThat(ran.err()).contains(root.toString()).contains("':'").contains("move that folder");
  }
}
