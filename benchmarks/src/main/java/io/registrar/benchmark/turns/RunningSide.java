package io.registrar.benchmark.turns;

import io.registrar.benchmark.harness.ProcFiles;
import io.registrar.benchmark.harness.Subprocess;
import io.registrar.benchmark.harness.Trial;
import java.io.EOFException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/** The process that holds a side's callers, with the servers that it has started. */
record RunningSide(Side side, Path directory, Subprocess callers) {
  /**
   * The descriptor for answers. Servers and libraries print to standard output, which is logged.
   */
  static final int ANSWERS = 3;

  private static final int LOOK_MILLIS = 100;
  private static final int MOST_LOOKS = 30;

  /** Lets one tick of the kernel's clock pass in a look, for heartbeats. */
  private static final double QUIET_SECONDS = 0.015;

  /** Returns when the system has its records and is at rest. */
  static RunningSide start(Side side, Path directory, int records, double roundTripMillis)
      throws IOException, InterruptedException {
    List<String> command =
        new ArrayList<>(List.of("sh", "-c", "exec \"$@\" " + ANSWERS + ">&1 >&2", "sh"));
    command.addAll(Subprocess.javaCommand(side.classPath()));
    command.addAll(side.jvmOptions());
    Collections.addAll(
        command,
        "-Dbenchmark.checkout=" + side.checkout(),
        // It could otherwise begin just after an interrupted run has ended its processes.
        "-D" + Trial.OWNER + "=" + ProcessHandle.current().pid(),
        side.main(),
        side.scenario(),
        Files.createDirectories(directory).toString(),
        "--records=" + records,
        "--round_trip_millis=" + roundTripMillis,
        "--warm_up_seconds=0");
    Process process =
        new ProcessBuilder(command).redirectError(ProcessBuilder.Redirect.INHERIT).start();
    RunningSide running = new RunningSide(side, directory, new Subprocess(process));
    running.answer();
    running.awaitRest();
    return running;
  }

  Turn take(int count, double seconds) throws IOException, InterruptedException {
    double before = processorSeconds();
    try {
      callers.writeLine(count + " " + seconds);
    } catch (IOException e) {
      throw failure(e);
    }
    String[] words = answer().split(" ", -1);
    return new Turn(Long.parseLong(words[0]), Double.parseDouble(words[1]), awaitRest() - before);
  }

  /**
   * Snapshots, compactions, collections and the compiler go on after a turn. They are this side's
   * cost, and must not slow the next one. Returns the processor time by then.
   */
  private double awaitRest() throws IOException, InterruptedException {
    double used = processorSeconds();
    for (int look = 0; look < MOST_LOOKS; look++) {
      double before = used;
      Thread.sleep(LOOK_MILLIS);
      used = processorSeconds();
      if (used - before < QUIET_SECONDS) {
        return used;
      }
    }
    System.err.println(side.name() + " is still busy, which may slow the next turn");
    return used;
  }

  double compilerSeconds() throws IOException {
    return ProcFiles.compilerSecondsOfTree(callers.process().toHandle());
  }

  private double processorSeconds() throws IOException {
    return ProcFiles.processorSecondsOfTree(callers.process().toHandle());
  }

  private String answer() throws IOException {
    try {
      return callers.readLine();
    } catch (EOFException e) {
      throw failure(e);
    }
  }

  private IOException failure(IOException cause) throws IOException {
    Path file = directory.resolve(Trial.FAILURE);
    String reason = Files.exists(file) ? Files.readString(file) : "its process ended";
    return new IOException("the side '" + side.name() + "' failed: " + reason, cause);
  }
}
