package io.registrar.log;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.registrar.log.node.LogOptions;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Whoever calls a member that has failed learns the file and the cause. */
class FailedMemberTest {
  private static final Duration CALL = Duration.ofSeconds(30);

  @TempDir private Path root;

  @Test
  void everyLaterCallNamesTheCause() throws Exception {
    LogOptions options = LogOptions.alone(root.resolve("log"));
    try (ReplicatedLog log = ReplicatedLog.open(options)) {
      LogWriter writer = log.writer("first", CALL);
      long last = writer.append(new byte[1], CALL);
      Path lock = options.directory().resolve("lock");
      Files.delete(lock);
      Files.writeString(lock, "process 7");
      List<ThrowingCallable> calls =
          List.of(
              () -> log.writer("meets the failure", CALL),
              () -> writer.append(new byte[1], CALL),
              () -> writer.truncate(last, CALL),
              () -> log.writer("later", CALL),
              () -> log.reader().end(CALL),
              () -> log.reader().tail(last + 9, CALL),
              () -> log.reader().read(0, last + 9, CALL));
      for (ThrowingCallable call : calls) {
        assertThatThrownBy(call)
            .isInstanceOf(LogUnavailableException.class)
            .hasMessageContaining(lock + " now names another owner");
      }
    }
  }
}
