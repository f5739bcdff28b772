package io.registrar.campaign.ioerrors;

import java.io.File;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** What a case's masters leave behind. Each case runs in a thread group of its own. */
final class Remains {
  private static final int PATIENCE_SECONDS = 30;

  /** Of the processor in half a second. A thread that spins gets more even on a busy machine. */
  private static final long BUSY_NANOS = 20_000_000;

  /** The JDK's own, which join the group of whoever needs them first. */
  private static final Pattern SHARED = Pattern.compile("ForkJoin|Completable");

  private Remains() {}

  /** Honest work, such as a compaction, comes to an end, so one calm moment is enough. */
  static Optional<String> spinningThreads() {
    return unlessItEmpties("threads spin", Remains::busyThreads);
  }

  static Optional<String> threads() {
    return unlessItEmpties(
        "threads are left", () -> group().stream().map(Thread::getName).toList());
  }

  static Optional<String> openFiles(Path home) {
    return unlessItEmpties("files are left open", () -> openBelow(home));
  }

  private static Optional<String> unlessItEmpties(String what, Supplier<List<String>> found) {
    return Waits.within(PATIENCE_SECONDS, () -> found.get().isEmpty())
        ? Optional.empty()
        : Optional.of(what + ": " + found.get());
  }

  private static List<String> busyThreads() {
    ThreadMXBean clock = ManagementFactory.getThreadMXBean();
    Map<Thread, Long> before = new HashMap<>();
    group().forEach(it -> before.put(it, clock.getThreadCpuTime(it.getId())));
    Waits.pause(500);
    return before.keySet().stream()
        .filter(it -> clock.getThreadCpuTime(it.getId()) - before.get(it) > BUSY_NANOS)
        .map(Thread::getName)
        .toList();
  }

  private static List<Thread> group() {
    Thread[] found = new Thread[1_000];
    return Arrays.stream(found, 0, Thread.currentThread().getThreadGroup().enumerate(found))
        .filter(it -> it != Thread.currentThread() && !SHARED.matcher(it.getName()).lookingAt())
        .toList();
  }

  private static List<String> openBelow(Path home) {
    return Stream.of(new File("/proc/self/fd").listFiles())
        .flatMap(descriptor -> target(descriptor.toPath()).stream())
        .filter(file -> file.startsWith(home))
        .map(Path::toString)
        .toList();
  }

  private static Optional<Path> target(Path descriptor) {
    try {
      return Optional.of(Files.readSymbolicLink(descriptor));
    } catch (IOException closedMeanwhile) {
      return Optional.empty();
    }
  }
}
