package io.registrar.benchmark.harness;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.EOFException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** A child process that is driven by lines of text. Its standard error goes to the trial's log. */
public record Subprocess(Process process) {
  private static final int STOP_SECONDS = 2;

  /** Starts a program whose output is only logged. */
  public static Process server(List<String> command) throws IOException {
    return new ProcessBuilder(command).inheritIO().start();
  }

  public static Subprocess java(Class<?> main, List<String> arguments) throws IOException {
    return java(List.of(), main, arguments);
  }

  public static Subprocess java(List<String> jvmOptions, Class<?> main, List<String> arguments)
      throws IOException {
    List<String> command = javaCommand(System.getProperty("java.class.path"));
    command.addAll(jvmOptions);
    command.add(main.getName());
    command.addAll(arguments);
    return new Subprocess(
        new ProcessBuilder(command).redirectError(ProcessBuilder.Redirect.INHERIT).start());
  }

  /** The start of a command line, to be added to. Heap and collector are the JVM's defaults. */
  public static List<String> javaCommand(String classPath) {
    String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
    // The JVM's own warnings would otherwise mix with the answers on standard output.
    return new ArrayList<>(List.of(java, "-Xlog:disable", "-cp", classPath));
  }

  /** Ends every descendant of this process, forcibly if it does not end when asked. */
  public static void stopAll() {
    List<ProcessHandle> all = ProcessHandle.current().descendants().toList();
    all.forEach(ProcessHandle::destroy);
    awaitExit(all);
    all.forEach(ProcessHandle::destroyForcibly);
    awaitExit(all);
  }

  /** Blocks a child until its parent has ended, which closes the pipe between them. */
  public static void exitWithParent() throws IOException {
    System.in.readAllBytes();
    System.exit(0);
  }

  public String readLine() throws IOException {
    String line = process.inputReader(UTF_8).readLine();
    if (line == null) {
      throw new EOFException("a child process ended without an answer");
    }
    return line;
  }

  public double readNumber() throws IOException {
    return Double.parseDouble(readLine());
  }

  public void writeLine(String line) throws IOException {
    process.outputWriter(UTF_8).append(line).append('\n').flush();
  }

  public double ask(String line) throws IOException {
    writeLine(line);
    return readNumber();
  }

  /** Sends a signal such as {@code STOP} or {@code CONT}. */
  public void signal(String name) throws IOException {
    if (server(List.of("sh", "-c", "kill -" + name + " " + process.pid()))
            .onExit()
            .join()
            .exitValue()
        != 0) {
      throw new IOException("cannot send SIG" + name + " to a child process");
    }
  }

  private static void awaitExit(List<ProcessHandle> processes) {
    CompletableFuture.allOf(
            processes.stream().map(ProcessHandle::onExit).toArray(CompletableFuture<?>[]::new))
        .completeOnTimeout(null, STOP_SECONDS, TimeUnit.SECONDS)
        .join();
  }
}
