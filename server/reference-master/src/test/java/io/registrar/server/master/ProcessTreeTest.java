package io.registrar.server.master;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
@Timeout(120)
class ProcessTreeTest {
  @Test
  void closeWaitsForAChildThatOutlivesItsParent(@TempDir Path directory) throws Exception {
    String slowChild = "cd \"$0\"; (touch started; sleep 1; touch finished) & wait";
    List<String> command = List.of("sh", "-c", slowChild, directory.toString());
    ProcessTree processes = new ProcessTree(command, directory);
    await().forever().until(() -> Files.exists(directory.resolve("started")));

    processes.close();

    assertThat(directory.resolve("finished")).exists();
  }
}
