package io.registrar.archive;

import static org.assertj.core.api.Assertions.assertThat;

import io.registrar.fixture.checkout.Checkout;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** bin/release in a checkout of one library, with a Maven that only makes the files. */
class ReleaseScriptTest {
  private static final String POM =
      """
      <project>
        <groupId>io.registrar</groupId>
        <artifactId>%s</artifactId>
        <version>2.0.0</version>
        <description>A part.</description>
        %s
      </project>
      """;
  private static final String MAVEN =
      """
      case "$*" in *-Prelease*) ;; *) test ! -e failing-test; exit ;; esac
      mkdir -p library/target package/target target/reports/apidocs
      cp library/pom.xml library/target/published.pom
      for kind in '' -sources -javadoc -tests; do printf abc > library/target/library-2.0.0$kind.jar; done
      touch package/target/registrar-2.0.0.tar.gz package/target/bom.json target/bom.json
      """;

  @TempDir private Path directory;
  private Path checkout;
  private Path release;
  private Map<String, String> environment;

  @BeforeEach
  void checkOut() throws Exception {
    checkout = directory.resolve("a checkout");
    release = directory.resolve("the release");
    Path tools = ProcessResult.script(directory.resolve("tools/mvn"), MAVEN).getParent();
    environment = Map.of("PATH", tools + ":/usr/bin:/bin", "TMPDIR", directory.toString());
    for (String file :
        new String[] {"release/owner.sh", "release/repository.sh", "src/archive.xml"}) {
      write("package/" + file, Files.readString(Path.of(file)));
    }
    write("bin/release", Files.readString(Checkout.file("bin/release")));
    ProcessResult.script(tools.resolve("mdbook"), "exit 1");
    ProcessResult.script(tools.resolve("jq"), "exit 1");
    ProcessResult.script(checkout.resolve("bin/site"), "mkdir \"$2\"");
    write("pom.xml", pom("registrar", "<revision>2.0.0</revision>"));
    commit("library/pom.xml", pom("library", dependencyOn("library", "jar")));
  }

  @Test
  void withoutTheOwnersInputItBuildsAndNamesWhatIsMissing() throws Exception {
    ProcessResult ran = release();
    assertThat(ran.status()).as(ran.err()).isZero();
    assertThat(ran.out()).contains("--namespace", "--url", "--scm", "--developer", "--key");
    assertThat(release.resolve("site")).isDirectory();
    Path library = release.resolve("repository/io/registrar/library/2.0.0");
    assertThat(library.resolve("library-2.0.0-sources.jar.sha1"))
        .hasContent("a9993e364706816aba3e25717850c26c9cd0d89d");
    assertThat(library.resolve("library-2.0.0-tests.jar")).doesNotExist();
    assertThat(library.resolve("library-2.0.0.pom")).content().doesNotContain("url", "developer");
    assertThat(release().err()).contains("is not an empty directory");
  }

  @Test
  void theOwnersInputIsInThePublishedPoms() throws Exception {
    ProcessResult ran =
        release(
            "--namespace=org.example",
            "--url=https://example.org/?a&b",
            "--scm=https://example.org/r.git",
            "--developer=A & B <ab@example.org>");
    assertThat(ran.out()).as(ran.err()).contains("--key").doesNotContain("--url", "--namespace");
    assertThat(release.resolve("repository/org/example/library/2.0.0/library-2.0.0.pom"))
        .content()
        .doesNotContain("io.registrar")
        .contains(
            "<url>https://example.org/?a&amp;b</url>",
            "<connection>scm:git:https://example.org/r.git</connection>",
            "<name>A &amp; B</name><email>ab@example.org</email>");
  }

  @Test
  void aDependencyOnWhatIsNotPublishedIsRefused() throws Exception {
    commit("library/pom.xml", pom("library", dependencyOn("example", "jar")));
    assertRefused(release(), 1, "library-2.0.0.pom depends on example-2.0.0.jar");
    commit("library/pom.xml", pom("library", dependencyOn("library", "test-jar")));
    assertRefused(release(), 1, "depends on library-2.0.0-tests.jar");
  }

  @Test
  void anUncommittedFileIsRefused() throws Exception {
    write("forgotten", "");
    assertRefused(release(), 1, "?? forgotten");
  }

  @Test
  void aFailingTestStopsItUnlessTestsAreSkipped() throws Exception {
    commit("failing-test", "");
    assertRefused(release(), 1, "the tests failed");
    assertThat(release("--skip-tests").out()).contains("The tests were not run");
  }

  @ParameterizedTest
  @ValueSource(strings = {"--upload", "--key", "--url=home", "--developer=Ann", "--namespace=a/b"})
  void aWrongOptionIsNamed(String option) throws Exception {
    assertRefused(release(option), 2, option.replaceFirst("=.*", ""));
  }

  private void assertRefused(ProcessResult ran, int status, String reason) {
    assertThat(ran.err()).contains(reason);
    assertThat(ran.status()).isEqualTo(status);
    assertThat(release.resolve("repository")).doesNotExist();
  }

  private static String pom(String artifact, String rest) {
    return POM.replaceFirst("%s", artifact).replace("%s", rest);
  }

  private static String dependencyOn(String artifact, String type) {
    return String.join(
        "\n    ",
        "<dependency>",
        "<groupId>io.registrar</groupId>",
        "<artifactId>" + artifact + "</artifactId>",
        "<type>" + type + "</type>",
        "</dependency>");
  }

  private void write(String file, String text) throws IOException {
    Files.createDirectories(checkout.resolve(file).getParent());
    Files.writeString(checkout.resolve(file), text);
  }

  private void commit(String file, String text) throws Exception {
    write(file, text);
    String git =
        "cd \"$0\" && git init -q && git add -A && git -c user.name=a -c user.email=a@b commit -qm a";
    ProcessResult ran = ProcessResult.of(environment, "sh", "-c", git, checkout.toString());
    assertThat(ran.status()).as(ran.err()).isZero();
  }

  private ProcessResult release(String... options) throws Exception {
    Stream<String> command = Stream.of("bash", checkout + "/bin/release", release.toString());
    return ProcessResult.of(
        environment, Stream.concat(command, Stream.of(options)).toArray(String[]::new));
  }
}
