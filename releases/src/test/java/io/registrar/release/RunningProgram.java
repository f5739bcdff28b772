package io.registrar.release;

import io.registrar.fixture.sql.PostgresServer;
import io.registrar.tck.fault.Deadline;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** A program of some release, with what it has said in a file. */
public final class RunningProgram implements AutoCloseable {
  private final Process process;
  private final Path said;

  private RunningProgram(Process process, Path said) {
    this.process = process;
    this.said = said;
  }

  public static RunningProgram start(List<String> command, Path said) throws IOException {
    Process process =
        new ProcessBuilder(command)
            .redirectErrorStream(true)
            .redirectOutput(ProcessBuilder.Redirect.to(said.toFile()))
            .start();
    return new RunningProgram(process, said);
  }

  public boolean isAlive() {
    return process.isAlive();
  }

  public void await(String words) {
    Deadline.after(Duration.ofMinutes(3))
        .await(
            said.getFileName() + " says '" + words + "'",
            () -> {
              if (!process.isAlive() && !text().contains(words)) {
                throw new IllegalStateException("it has ended:\n" + text());
              }
              return text().contains(words);
            });
  }

  /** Waits for its end; the exit status. */
  public int awaitEnd() throws InterruptedException {
    if (!process.waitFor(10, TimeUnit.MINUTES)) {
      throw new IllegalStateException("it does not end:\n" + text());
    }
    return process.exitValue();
  }

  public String text() {
    try {
      return Files.readString(said);
    } catch (IOException e) {
      throw new IllegalStateException(said + " cannot be read", e);
    }
  }

  public void signal(String name) throws IOException {
    PostgresServer.signal(process.pid(), "-" + name);
  }

  public void kill() throws InterruptedException {
    process.destroyForcibly().waitFor();
  }

  /** Asks it to end, as a supervisor does, and waits until it has. */
  @Override
  public void close() throws InterruptedException {
    process.destroy();
    if (!process.waitFor(1, TimeUnit.MINUTES)) {
      process.destroyForcibly().waitFor();
    }
  }
}
