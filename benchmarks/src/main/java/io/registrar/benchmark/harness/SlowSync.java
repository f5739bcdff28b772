package io.registrar.benchmark.harness;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Builds and switches the library that delays the syncs of the processes that preload it. */
public final class SlowSync {
  private static final int SWITCHED_MICROS = 1_000_000;

  private SlowSync() {}

  /** Compiles a library that delays every sync, and returns its path. */
  public static String always(Path directory, int micros) throws IOException, InterruptedException {
    return compile(directory, "-DMICROS=" + micros);
  }

  /** The same for one that delays by a second, and only in {@link #during}. */
  public static String switched(Path directory) throws IOException, InterruptedException {
    String prefix = prefix(directory).replace("\\", "\\\\").replace("\"", "\\\"");
    return compile(directory, "-DMICROS=" + SWITCHED_MICROS, "-DSWITCH=\"" + prefix + "\"");
  }

  /** Delays the syncs of one process while the step runs. */
  public static void during(Trial trial, ProcessHandle process, SyncBaseline.Step step)
      throws Exception {
    Path on = Files.createFile(Path.of(prefix(trial.directory()) + process.pid()));
    try {
      step.run();
    } finally {
      Files.delete(on);
    }
  }

  private static String prefix(Path directory) {
    return directory.resolve("slow-").toString();
  }

  private static String compile(Path directory, String... definitions)
      throws IOException, InterruptedException {
    String library = directory.resolve("slow-sync.so").toString();
    String source = Trial.checkout().resolve("benchmarks/src/main/c/slow-sync.c").toString();
    List<String> command =
        new ArrayList<>(List.of("cc", "-shared", "-fPIC", "-o", library, source));
    command.addAll(List.of(definitions));
    if (Subprocess.server(command).waitFor() != 0) {
      throw new IOException("cc cannot compile " + source);
    }
    return library;
  }
}
