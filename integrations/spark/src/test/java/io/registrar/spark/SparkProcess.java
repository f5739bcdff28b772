package io.registrar.spark;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import io.registrar.tck.fault.Deadline;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/** A running program of Spark's, and the file with its output. */
record SparkProcess(Process process, Path log) {
  static final Duration PATIENCE = Duration.ofMinutes(3);

  /** What follows this text, in each line of a file that has it. */
  static List<String> after(Path file, String text) {
    try {
      String all = Files.exists(file) ? Files.readString(file, ISO_8859_1) : "";
      return all.substring(0, all.lastIndexOf('\n') + 1)
          .lines()
          .filter(line -> line.contains(text))
          .map(line -> line.substring(line.indexOf(text) + text.length()))
          .toList();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  boolean said(String text) {
    return !after(log, text).isEmpty();
  }

  /** Returns the rest of the first line with this text. */
  String await(String text) {
    Deadline.after(PATIENCE).await(log + " says " + text, () -> !process.isAlive() || said(text));
    assertThat(log).content(ISO_8859_1).contains(text);
    return after(log, text).get(0);
  }

  int awaitExit() {
    Deadline.after(PATIENCE).await("the writer of " + log + " exits", () -> !process.isAlive());
    return process.exitValue();
  }

  void send(String line) throws IOException {
    process.getOutputStream().write((line + "\n").getBytes(ISO_8859_1));
    process.getOutputStream().flush();
  }

  void signal(String name) throws IOException, InterruptedException {
    String command = "kill -" + name + " " + process.pid();
    assertThat(new ProcessBuilder("/bin/sh", "-c", command).start().waitFor()).isZero();
  }

  void kill() {
    List<ProcessHandle> children = process.descendants().toList();
    process.destroyForcibly().onExit().join();
    children.forEach(ProcessHandle::destroyForcibly);
    // An orphan counts as alive until it is reaped, but it has no command once it has ended.
    Deadline.after(PATIENCE)
        .await(
            "the child processes end",
            () -> children.stream().noneMatch(child -> child.info().command().isPresent()));
  }
}
