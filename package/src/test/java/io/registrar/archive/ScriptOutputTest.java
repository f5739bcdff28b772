package io.registrar.archive;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A script's output is its program's alone, and ends with it. */
class ScriptOutputTest {
  private static final String WARNED_OF = "-XX:+UseSerialGC -Xmx16m -XX:MaxNewSize=64m";
  private static final String WARNING = "MaxNewSize (65536k)";

  @TempDir private static Path unpacked;
  private static Path bin;

  @TempDir private Path directory;

  @BeforeAll
  static void unpack() throws Exception {
    bin = ProcessResult.unpack(unpacked).resolve("bin");
  }

  /** Starts the real java, which ends before the program begins. */
  private static ProcessResult run(String program, String argument, Map<String, String> variables)
      throws Exception {
    Map<String, String> environment = new HashMap<>(variables);
    environment.put("PATH", "/usr/bin:/bin");
    environment.put("JAVA_HOME", System.getProperty("java.home"));
    environment.merge("REGISTRAR_JAVA_OPTS", "-version", (given, last) -> given + " " + last);
    ProcessResult ran = ProcessResult.of(environment, bin.resolve(program).toString(), argument);
    assertThat(ran.status()).as(ran.err()).isZero();
    return ran;
  }

  @ParameterizedTest
  @CsvSource({
    "registrar, UNRELATED",
    "registrar, JAVA_TOOL_OPTIONS",
    "registrar, JDK_JAVA_OPTIONS",
    "reference-master, UNRELATED",
    "agent-fleet, UNRELATED"
  })
  void aWarningOfJavaGoesToStandardError(String program, String variable) throws Exception {
    ProcessResult ran =
        run(program, "--help", Map.of("REGISTRAR_JAVA_OPTS", WARNED_OF, variable, "-Dany=1"));
    assertThat(ran.out()).isEmpty();
    assertThat(ran.err()).containsOnlyOnce(WARNING);
  }

  @ParameterizedTest
  @ValueSource(strings = {"REGISTRAR_JAVA_OPTS", "JAVA_TOOL_OPTIONS", "JDK_JAVA_OPTIONS"})
  void aGcLogGoesWhereItWasAskedFor(String variable) throws Exception {
    Path file = directory.resolve("gc.log");
    String logs = "-XX:+UseSerialGC -Xlog:gc -Xlog:gc:stderr -Xlog:gc:file=" + file;
    ProcessResult ran = run("reference-master", "--help", Map.of(variable, logs));
    assertThat(ran.out()).contains("Using Serial");
    assertThat(ran.err()).contains("Using Serial");
    assertThat(file).content().contains("Using Serial");
  }

  @Test
  void theScriptsOwnOptionsAreNeitherWarnedOfNorAnnounced() throws Exception {
    ProcessResult ran =
        run("registrar", "list", Map.of("REGISTRAR_JAVA_OPTS", "-XX:+UseSerialGC -Xmx16m"));
    assertThat(ran.out()).isEmpty();
    assertThat(ran.err()).doesNotContain("MaxNewSize", "Picked up");
  }

  @Test
  void theTrainingHoldsNoDescriptorOfTheCaller() throws Exception {
    Path cache = directory.resolve("cache");
    Path released = directory.resolve("released");
    Path gaveUp = directory.resolve("gave-up");
    Path began = directory.resolve("began");
    ProcessResult.script(
        directory.resolve("bin/java"),
        """
        case $* in *ArchiveClassesAtExit*) ;; *) exec echo ran ;; esac
        cd "$JAVA_HOME" && touch began
        for tenth in $(seq 600); do [ ! -e released ] || exit 1; sleep 0.1; done
        touch gave-up
        exit 1""");
    try {
      ProcessResult ran =
          ProcessResult.of(
              Map.of(
                  "PATH",
                  "/usr/bin:/bin",
                  "JAVA_HOME",
                  directory.toString(),
                  "CACHE_DIRECTORY",
                  cache.toString()),
              "sh",
              "-c",
              "\"$0\" 0>&1 2>&1 3>&1 4>&1 5>&1 6>&1 7>&1 8>&1 9>&1 | cat",
              bin.resolve("registrar").toString());
      assertThat(ran.lines()).containsExactly("ran");
      assertThat(gaveUp).as("the pipe closed only with the training").doesNotExist();
    } finally {
      Files.createFile(released);
    }
    awaitTheEndOfTheTraining(began, cache);
  }

  private static void awaitTheEndOfTheTraining(Path began, Path cache) throws IOException {
    long since = System.nanoTime();
    while (!Files.exists(began) || !isEmpty(cache)) {
      assertThat(Duration.ofNanos(System.nanoTime() - since)).isLessThan(Duration.ofMinutes(1));
      LockSupport.parkNanos(10_000_000);
    }
  }

  private static boolean isEmpty(Path folder) throws IOException {
    try (Stream<Path> files = Files.list(folder)) {
      return files.findAny().isEmpty();
    }
  }
}
