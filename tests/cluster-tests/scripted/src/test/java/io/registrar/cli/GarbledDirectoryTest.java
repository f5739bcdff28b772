package io.registrar.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.registrar.fixture.checkout.Checkout;
import io.registrar.tck.fault.ChildJvm;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Programs that start in a directory whose name their locale cannot read. */
@EnabledOnOs(OS.LINUX)
@Tag("slow")
class GarbledDirectoryTest {
  /** In bytes, for a shell's printf, since this JVM may lack the locale too. */
  private static final String BUERO = "B\\303\\274ro";

  private static final String WARNING = "will not find what is in";

  /** Enters the directory, and drops the options by which a child inherits the tests' charset. */
  private static final String ENTER =
      """
      here=$0/$(printf "$1") && mkdir -p "$here" && cd "$here" && shift || exit
      for a; do shift; case $a in -D*.encoding=*) ;; *) set -- "$@" "$a";; esac; done
      exec "$@"
      """;

  /** The command's log must show the warning too, and unlike the master's it has no queue. */
  private static final String LOGGING =
      "-Dlogback.configurationFile=" + Checkout.file("cli/src/main/resources/logback.xml");

  @TempDir private Path home;

  @Test
  void everyEntranceRefusesAndCreatesNothing(@TempDir Path elsewhere) throws Exception {
    run(
        "C",
        BUERO + "/app",
        List.of(),
        List.of(
            "elector=data",
            "elector=",
            "elector=../data",
            "made_absolute=data",
            "own_source=data",
            "named=data",
            "leveldb_path=db",
            "log=log",
            "backups=copies",
            "audit_file=audit",
            "master=data",
            "inspect=data",
            "restore=data",
            "verify=a.snapshot"),
        List.of("in_memory=data", "elector=" + elsewhere, "verify=-", "tck_files=db"));

    try (Stream<Path> directories = Files.list(home)) {
      assertThat(directories).hasSize(1);
    }
  }

  @Test
  void aRegistryThatIsThereGoesOnWithAWarningAndNoOtherBegins() throws Exception {
    PathEntrances.lead("leveldb", home.resolve("B??ro/data"));
    Files.createDirectories(home.resolve("B??ro/other/logs"));

    String said =
        run(
            "C",
            BUERO,
            List.of(),
            List.of(
                "elector=other",
                "master=other",
                "inspect=other",
                "restore=new",
                "leveldb_path=db",
                "log=log"),
            List.of(
                "elector=data",
                "master=data",
                "inspect=data",
                "backups=copies",
                "audit_file=audit",
                "leveldb_path=data/moved",
                "named=../outside"));

    assertThat(said).containsOnlyOnce(WARNING);
  }

  @Test
  void aNameInLatin1IsGarbledByUtf8() throws Exception {
    assertThat(run("C.UTF-8", "B\\374ro", List.of(), List.of("backups=copies"), List.of()))
        .contains("rename the current directory");
  }

  @ParameterizedTest
  @CsvSource({"C, B??ro", "C.UTF-8, " + BUERO, "C.UTF-8, B\\357\\277\\275ro"})
  void aNameThatJavaCanReadIsLeftAlone(String locale, String name) throws Exception {
    assertThat(run(locale, name, List.of(), List.of(), List.of("backups=copies")))
        .doesNotContain(WARNING);
  }

  @Test
  void userDirMayNameAnotherDirectory() throws Exception {
    assertThat(run("C", BUERO, List.of("-Duser.dir=" + home), List.of(), List.of("backups=copies")))
        .doesNotContain(WARNING);
  }

  /** Returns all that the child has printed. */
  private String run(
      String locale,
      String directory,
      List<String> options,
      List<String> refused,
      List<String> accepted)
      throws Exception {
    List<String> launcher =
        List.of("env", "LC_ALL=" + locale, "sh", "-c", ENTER, home.toString(), directory);
    List<String> all = Stream.concat(refused.stream(), accepted.stream()).toList();
    List<String> jvm = Stream.concat(Stream.of(LOGGING), options.stream()).toList();
    try (ChildJvm child =
        ChildJvm.startBy(launcher, PathEntrances.class, Duration.ofMinutes(2), jvm, all)) {
      assertThat(child.awaitExit()).as(child::errorText).isZero();
      List<String> lines = child.drain();
      assertThat(refused)
          .allSatisfy(
              one ->
                  assertThat(lines)
                      .anyMatch(line -> line.startsWith(one + " ") && line.contains("LC_ALL")));
      assertThat(accepted).allSatisfy(one -> assertThat(lines).contains(one + " ok"));
      return lines + child.errorText();
    }
  }
}
