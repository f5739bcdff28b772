package io.registrar.benchmark.harness;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/** What Linux says in {@code /proc} about the machine and its processes. */
public final class ProcFiles {
  private static final double TICKS_A_SECOND = 100;

  private ProcFiles() {}

  public static String hardware(Path disk) throws IOException {
    return String.format(
        Locale.ROOT,
        "%d processors (%s), %d GiB, %s, Linux %s, Java %s",
        Runtime.getRuntime().availableProcessors(),
        field("cpuinfo", "model name").orElse(System.getProperty("os.arch")),
        number("meminfo", "MemTotal") >> 20,
        Files.getFileStore(disk).type(),
        System.getProperty("os.version").replaceFirst("-.*", ""),
        System.getProperty("java.version"));
  }

  /** The load average of the last minute. */
  public static String load() throws IOException {
    return lines("loadavg").get(0).split(" ")[0];
  }

  /** A counter of a process's input and output, such as {@code wchar}. */
  public static long io(Process process, String counter) throws IOException {
    return number(process.pid() + "/io", counter);
  }

  /** The processor time of a process and of all that it has started, the ended ones included. */
  public static double processorSecondsOfTree(ProcessHandle root) throws IOException {
    long ticks = 0;
    for (ProcessHandle process : tree(root)) {
      try {
        ticks += processorTicks(lines(process.pid() + "/stat").get(0));
      } catch (IOException e) {
        if (process.isAlive()) { // otherwise its time has gone to its parent
          throw e;
        }
      }
    }
    return ticks / TICKS_A_SECOND;
  }

  /** The processor time of the JIT compilers' threads in a process and all that it has started. */
  public static double compilerSecondsOfTree(ProcessHandle root) throws IOException {
    long ticks = 0;
    for (ProcessHandle process : tree(root)) {
      Path threads = Path.of("/proc", process.pid() + "/task");
      try (DirectoryStream<Path> each = Files.newDirectoryStream(threads)) {
        for (Path thread : each) {
          try {
            ticks += compilerTicks(Files.readString(thread.resolve("stat"), ISO_8859_1));
          } catch (IOException e) {
            if (Files.exists(thread)) {
              throw e;
            }
          }
        }
      }
    }
    return ticks / TICKS_A_SECOND;
  }

  private static List<ProcessHandle> tree(ProcessHandle root) {
    return Stream.concat(Stream.of(root), root.descendants()).toList();
  }

  /** Adds utime, stime, cutime and cstime. */
  static long processorTicks(String stat) {
    return ticks(stat, 4);
  }

  /** Adds utime and stime if the thread is a compiler's. Linux cuts its name at 15 bytes. */
  static long compilerTicks(String stat) {
    return stat.contains(" CompilerThre) ") ? ticks(stat, 2) : 0;
  }

  /** The name before the times may hold any character. */
  private static long ticks(String stat, int times) {
    return Stream.of(stat.substring(stat.lastIndexOf(')') + 2).split(" "))
        .skip(11)
        .limit(times)
        .mapToLong(Long::parseLong)
        .sum();
  }

  private static long number(String file, String name) throws IOException {
    return Long.parseLong(field(file, name).orElseThrow().split(" ")[0]);
  }

  private static Optional<String> field(String file, String name) throws IOException {
    return lines(file).stream()
        .filter(line -> line.startsWith(name))
        .map(line -> line.substring(line.indexOf(':') + 1).strip())
        .findFirst();
  }

  static List<String> lines(String file) throws IOException {
    return Files.readAllLines(Path.of("/proc", file));
  }
}
