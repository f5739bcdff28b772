package io.registrar.campaign.cluster;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.registrar.campaign.check.Delays;
import io.registrar.campaign.check.Delays.Measure;
import io.registrar.campaign.check.History;
import java.io.File;
import java.io.FileInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.RandomAccessFile;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalLong;

/**
 * Measures the {@link Delays} that a master's pulse cannot show. The scheduler prefers a thread
 * that mostly sleeps, so a pulse stays punctual while a thread that has work is starved. Each of
 * the two methods is for one thread, which calls it once in a period.
 */
public final class LoadProbe {
  public static final int PERIOD_MILLIS = 200;

  /** In microseconds. Shorter syncs are usual under bulk work, and must not excuse it. */
  private static final long SLOW_SYNC = 500_000;

  private final Cluster cluster;
  private final History history;
  private final Delays delays;
  private final Path file;
  private final Map<String, Map<String, Long>> waited = new HashMap<>();
  private long lastLook;

  /**
   * @param home the campaign's directory
   */
  public LoadProbe(Cluster cluster, Path home) {
    this.cluster = cluster;
    history = cluster.judges().history();
    delays = cluster.judges().delays();
    file = home.resolve("probe");
    lastLook = history.now();
  }

  public void lookAtProcessors() {
    long now = history.now();
    delays.add(Delays.CAMPAIGN, Measure.STOOD_STILL, now - lastLook - PERIOD_MILLIS * 1000L, now);
    lastLook = now;
    lookAt(Delays.CAMPAIGN, ProcessHandle.current().pid());
    for (Master master : cluster.masters()) {
      master.machine().pid().ifPresent(pid -> lookAt(master.toString(), pid));
    }
  }

  public void lookAtDisk() throws IOException {
    long began = history.now();
    try (RandomAccessFile probe = new RandomAccessFile(file.toFile(), "rw")) {
      probe.writeLong(began);
      probe.getFD().sync();
    }
    long took = history.now() - began;
    if (took >= SLOW_SYNC) {
      delays.add(Delays.CAMPAIGN, Measure.REAL_DISK, took, began + took);
    }
  }

  /** Notes the longest that one of its threads has waited since the last look. */
  private void lookAt(String process, long pid) {
    Map<String, Long> now = new HashMap<>();
    File[] threads = new File("/proc/" + pid + "/task").listFiles();
    for (File thread : Objects.requireNonNullElse(threads, new File[0])) {
      nanosWaited(thread).ifPresent(nanos -> now.put(thread.getName(), nanos));
    }
    Map<String, Long> before = Objects.requireNonNullElse(waited.put(process, now), now);
    long longest =
        now.entrySet().stream()
            .mapToLong(it -> it.getValue() - before.getOrDefault(it.getKey(), 0L))
            .max()
            .orElse(0);
    delays.add(process, Measure.STARVED, longest / 1000, history.now());
  }

  private static OptionalLong nanosWaited(File thread) {
    try (InputStream in = new FileInputStream(new File(thread, "schedstat"))) {
      return OptionalLong.of(Long.parseLong(new String(in.readNBytes(64), UTF_8).split(" ")[1]));
    } catch (IOException threadHasEnded) {
      return OptionalLong.empty();
    }
  }
}
