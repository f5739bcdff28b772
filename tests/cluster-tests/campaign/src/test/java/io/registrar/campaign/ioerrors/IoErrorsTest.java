package io.registrar.campaign.ioerrors;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The fixed sample of failed file operations, or the cases of {@code -Dio.case=CASE;CASE}. */
@Tag("slow")
class IoErrorsTest {
  private static final String SAMPLE = "src/test/resources/io-errors-sample.txt";

  @Test
  void aFailedCallLosesNothingAndTheMasterComesBack(@TempDir Path directory) throws IOException {
    String named = System.getProperty("io.case", "");
    List<String> lines =
        named.isEmpty() ? Files.readAllLines(Path.of(SAMPLE)) : List.of(named.split(";"));
    List<Case> cases =
        lines.stream().filter(it -> !it.isBlank() && !it.startsWith("#")).map(Case::parse).toList();

    List<Verdict> verdicts = new Bench(directory).judge(Lives.Job.INSIST, cases);

    // A case whose call is no longer made would pass for ever, and guard nothing.
    Bench.requireNone(
        verdicts, it -> it.breaksTheRule() || it.outcome() == Verdict.Outcome.NOT_REACHED);
  }
}
