package io.registrar.server.master;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * A program and the processes that it starts. Chromium's children write to the profile after their
 * parent has exited, so the directory can be deleted only when all have ended.
 *
 * <p>They inherit one output pipe, which closes with the last of them. {@code cat} reads it,
 * because the JDK closes its own end of a pipe when the parent exits.
 */
final class ProcessTree implements AutoCloseable {
  private final Process root;
  private final Process reader;
  private final Path output;

  /** Starts the program, and keeps what it prints in files of the directory. */
  ProcessTree(List<String> command, Path directory) throws IOException {
    output = Files.createTempFile(directory, "stdout", ".log");
    Path errors = Files.createTempFile(directory, "stderr", ".log");
    List<Process> pipeline =
        ProcessBuilder.startPipeline(
            List.of(
                new ProcessBuilder(command).redirectError(errors.toFile()),
                new ProcessBuilder("cat").redirectOutput(output.toFile())));
    root = pipeline.get(0);
    reader = pipeline.get(1);
  }

  /** Waits until all processes have ended, and returns their standard output. */
  String awaitOutput() throws IOException, InterruptedException {
    reader.waitFor();
    return Files.readString(output);
  }

  /** Stops the program, and waits until all processes have ended. */
  @Override
  public void close() throws InterruptedException {
    List<ProcessHandle> children = root.descendants().toList();
    root.destroy();
    if (!ends()) {
      root.destroyForcibly();
      children.forEach(ProcessHandle::destroyForcibly);
      assertThat(ends()).as("all children of process %d have ended", root.pid()).isTrue();
    }
  }

  private boolean ends() throws InterruptedException {
    return reader.waitFor(30, TimeUnit.SECONDS);
  }
}
