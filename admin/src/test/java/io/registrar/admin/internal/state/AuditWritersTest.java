package io.registrar.admin.internal.state;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.registrar.Registrar;
import io.registrar.admin.internal.config.RetentionFlags;
import io.registrar.operation.NoteDecision;
import io.registrar.testing.TestRegistrar;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** An audit file has one writer at a time, or entries would be written twice. */
@Timeout(value = 120, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class AuditWritersTest {
  private static final Duration LONG = Duration.ofMinutes(1);

  @AutoClose private final TestRegistrar test = TestRegistrar.of();
  private final Retention retention = new Retention();
  @TempDir private Path directory;

  @Test
  void aWriterEndsWithItsTermAndTheNextWaitsForThat() throws Exception {
    Path pipe = directory.resolve("pipe");
    Path file = directory.resolve("audit");
    assertThat(new ProcessBuilder("mkfifo", pipe.toString()).start().waitFor()).isZero();
    test.apply(new NoteDecision("first", "member", "1", ""));
    // The writer of a pipe hangs until somebody reads it.
    write(test.registrar(), pipe);
    test.failOver();
    write(test.registrar(), file);
    await().during(200, TimeUnit.MILLISECONDS).atMost(LONG).until(() -> Files.notExists(file));

    assertThat(Files.readString(pipe)).containsOnlyOnce("first");
    await().atMost(LONG).until(() -> Files.exists(file));

    test.failOver();
    // Nothing but the end of its term stops this writer, which closes the pipe.
    write(test.registrar(), pipe);
    test.apply(new NoteDecision("last", "member", "1", ""));
    test.close();
    assertThat(Files.readString(pipe)).containsOnlyOnce("last");
  }

  /** All paths count as the same place. */
  private void write(Registrar term, Path path) {
    var flags = new RetentionFlags(Optional.empty(), Optional.of(path));
    retention.keep(
        term, List.of(new Retention.Wanted(flags, Optional.empty(), Optional.of(directory))));
  }
}
