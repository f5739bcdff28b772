package io.registrar.campaign.cluster;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.registrar.campaign.check.Violation;
import io.registrar.spi.support.Deadline;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Deque;
import java.util.List;
import java.util.Optional;

/**
 * Reads a master's log for a flood of lines, and for an {@code OutOfMemoryError}. Nothing else
 * shows every such error: a JVM exits for a full heap, but not for a lack of direct memory. Not
 * thread-safe.
 */
public final class LogRules {
  /** A minute may have dozens of faults, each with its beginning and end, and a few stacks. */
  private static final int MOST_LINES_IN_A_MINUTE = 600;

  private final Path log;
  private final Deque<Deadline> linesOfTheMinute = new ArrayDeque<>();
  private int most;
  private long seen;

  public LogRules(Path log) {
    this.log = log;
  }

  /** The first violation in the whole lines that have come since the last call. */
  public Optional<Violation> look() throws IOException {
    if (Files.notExists(log)) {
      return Optional.empty();
    }
    byte[] added;
    try (InputStream in = Files.newInputStream(log)) {
      in.skipNBytes(seen);
      added = in.readAllBytes();
    }
    int whole = added.length;
    while (whole > 0 && added[whole - 1] != '\n') {
      whole--;
    }
    seen += whole;
    List<String> lines = new String(added, 0, whole, UTF_8).lines().toList();
    linesOfTheMinute.removeIf(Deadline::hasPassed);
    linesOfTheMinute.addAll(
        Collections.nCopies(lines.size(), Deadline.after(Duration.ofMinutes(1))));
    most = Math.max(most, linesOfTheMinute.size());
    if (!lines.isEmpty() && linesOfTheMinute.size() > MOST_LINES_IN_A_MINUTE) {
      String count = linesOfTheMinute.size() + " lines in a minute";
      return Optional.of(new Violation("a master floods its log", log.getFileName(), count));
    }
    return lines.stream()
        .filter(line -> line.contains("OutOfMemoryError"))
        .findFirst()
        .map(line -> new Violation("a master has run out of memory", log.getFileName(), line));
  }

  /** The most lines that one minute has had. */
  public int most() {
    return most;
  }
}
