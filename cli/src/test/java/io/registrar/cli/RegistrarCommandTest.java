package io.registrar.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.registrar.fixture.checkout.Checkout;
import io.registrar.spi.StorageCatalog;
import io.registrar.tck.report.TckReport;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

class RegistrarCommandTest {
  private final StringWriter out = new StringWriter();
  private final StringWriter err = new StringWriter();

  @Test
  void helpGroupsTheVerbsByTaskWithTheDailyOnesFirst() {
    run("--help");
    assertThat(out.toString())
        .containsSubsequence(
            "Inspect a cluster:\n  status ",
            "Operate a cluster:\n  leader ",
            "repair:\n  snapshot ",
            "Test a storage:\n  tck ",
            "\n  compatibility ");
  }

  @Test
  void noVerbSummaryIsTruncated() {
    assertWholeSentence(RegistrarCommand.with(StorageCatalog.discover()));
  }

  private static void assertWholeSentence(CommandLine verb) {
    assertThat(verb.getCommandSpec().usageMessage().description()[0]).endsWith(".");
    verb.getSubcommands().values().forEach(RegistrarCommandTest::assertWholeSentence);
  }

  @Test
  void helpListsTheVerbsAndTheExitStatusOfEachCase() {
    assertThat(run("--help")).isEqualTo(ExitStatus.OK.status());
    assertThat(out.toString()).contains("tck", "compatibility", "REGISTRAR_CLASSPATH");
    for (ExitStatus status : ExitStatus.values()) {
      assertThat(out.toString()).containsPattern("(?m)^ *" + status.status() + " ");
    }
  }

  @Test
  void theManualListsTheExitStatusesOfTheHelp() throws Exception {
    run("--help");
    List<String> rows =
        out.toString()
            .lines()
            .filter(line -> line.matches(" +\\d+ .*"))
            .map(line -> line.replaceFirst(" +(\\d+) +(.*)", "| $1 | $2 |"))
            .toList();
    assertThat(Files.readAllLines(Checkout.file("docs/registrar-command.md")))
        .filteredOn(line -> line.matches("\\| \\d+ \\|.*"))
        .hasSameSizeAs(ExitStatus.values())
        .containsExactlyElementsOf(rows);
  }

  @Test
  void helpOfAVerbListsTheOptionsOfEveryStorage() {
    assertThat(run("tck", "--help")).isEqualTo(ExitStatus.OK.status());
    StorageCatalog.discover()
        .providers()
        .forEach(
            provider -> {
              assertThat(out.toString()).contains(provider.name());
              provider
                  .options()
                  .forEach(option -> assertThat(out.toString()).contains(option.toString() + "="));
            });
    assertThat(out.toString()).contains("--report=DIR");
  }

  @Test
  void everyOwnStorageIsOnTheClassPath() {
    assertThat(StorageCatalog.discover().providers())
        .extracting(provider -> provider.name())
        .contains("in_memory", "leveldb", "jdbc", "zookeeper", "replicated_log");
  }

  @Test
  void withoutAVerbItTellsWhereHelpIs() {
    assertThat(run()).isEqualTo(ExitStatus.USAGE.status());
    assertThat(err.toString()).contains("a verb is needed", "registrar --help");
  }

  @Test
  void unknownVerbIsReported() {
    assertThat(run("tkc")).isEqualTo(ExitStatus.USAGE.status());
    assertThat(err.toString()).contains("tkc", "registrar --help");
  }

  @Test
  void anUnknownStorageListsThoseThatThereAre() {
    assertThat(run("tck", "--registry=etcd", "--report=/nowhere"))
        .isEqualTo(ExitStatus.USAGE.status());
    assertThat(err.toString())
        .contains("no registry storage named 'etcd'")
        .contains("in_memory", "leveldb", "jdbc", "zookeeper", "replicated_log");
  }

  @Test
  void anOptionOfAnotherStorageIsRefused() {
    assertThat(run("tck", "--registry=in_memory", "--report=/nowhere", "--leveldb-path=/x"))
        .isEqualTo(ExitStatus.USAGE.status());
    assertThat(err.toString()).contains("--registry=in_memory has no option --leveldb_path");
  }

  @Test
  void aPageThatCannotBeWrittenIsNoFaultOfTheProgram(@TempDir Path directory) throws Exception {
    new TckReport("mine", "", "1", Map.of(), List.of(), Map.of(), Map.of(), Map.of(), 1)
        .write(directory);
    String page = directory.resolve("nowhere/page.md").toString();
    assertThat(run("compatibility", "--output=" + page, directory.toString()))
        .isEqualTo(ExitStatus.CANNOT_RUN.status());
    assertThat(err.toString()).contains("--output=" + page);
  }

  private int run(String... arguments) {
    int status = Main.run(new PrintWriter(out, true), new PrintWriter(err, true), arguments);
    assertThat(Arrays.stream(ExitStatus.values()).map(ExitStatus::status)).contains(status);
    return status;
  }
}
