package io.registrar.example.master;

import io.registrar.Registrar;
import io.registrar.record.AuditEntry;
import io.registrar.record.JsonCodec;
import io.registrar.record.Registry;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Appends the history to a file, one entry per line, while this master leads. Resumes after the
 * file's last entry, so it also catches up on other leaders' terms. Commits never wait for it.
 */
final class AuditFile {
  private static final Logger LOG = LoggerFactory.getLogger(AuditFile.class);
  private static final JsonCodec<AuditEntry> JSON = JsonCodec.of(AuditEntry.class);
  private static final long PERIOD_MILLIS = 250;
  private static final int LONGEST_LINE = 256 * 1024;

  private final Registrar registrar;
  private final Path file;
  private long written = -1;
  private boolean failed;

  private AuditFile(Registrar registrar, Path file) {
    this.registrar = registrar;
    this.file = file;
  }

  /** Appends in the background until the registrar ends. */
  static void follow(Registrar registrar, Path file) {
    AuditFile follower = new AuditFile(registrar, file);
    ScheduledExecutorService timer =
        Executors.newSingleThreadScheduledExecutor(
            task -> {
              Thread thread = new Thread(task, "audit-file");
              thread.setDaemon(true);
              return thread;
            });
    timer.scheduleWithFixedDelay(follower::catchUp, 0, PERIOD_MILLIS, TimeUnit.MILLISECONDS);
    registrar
        .terminated()
        .thenRun(
            () -> {
              timer.execute(follower::catchUp);
              timer.shutdown();
            });
  }

  private void catchUp() {
    try {
      add(registrar.registry());
      failed = false;
    } catch (IOException | RuntimeException e) {
      if (!failed) { // log once, not on every retry
        LOG.error("cannot append the history to {}; retrying", file, e);
      }
      failed = true;
    }
  }

  private void add(Registry registry) throws IOException {
    if (written >= 0
        && registry.after(AuditEntry.TYPE, AuditEntry.idOf(written)).findAny().isEmpty()) {
      return;
    }
    try (RandomAccessFile out = new RandomAccessFile(file.toFile(), "rw")) {
      long last = lastEntry(out);
      List<AuditEntry> history = AuditEntry.history(registry).toList();
      long newest = history.isEmpty() ? 0 : history.get(history.size() - 1).sequence();
      long after = newest < last ? 0 : last; // a new registry restarts the sequence
      ByteArrayOutputStream lines = new ByteArrayOutputStream();
      for (AuditEntry entry : history) {
        if (entry.sequence() > after) {
          lines.writeBytes(JSON.encode(entry, null));
          lines.write('\n');
        }
      }
      out.write(lines.toByteArray());
      out.getFD().sync();
      written = newest;
    }
  }

  /**
   * Seeks to the end of the file and returns the last entry's sequence number. Existing content is
   * never changed; a partial line left by a crash is only terminated.
   */
  private static long lastEntry(RandomAccessFile out) throws IOException {
    byte[] end = new byte[(int) Math.min(out.length(), LONGEST_LINE)];
    out.seek(out.length() - end.length);
    out.readFully(end);
    if (end.length > 0 && end[end.length - 1] != '\n') {
      out.write('\n');
    }
    List<String> lines = new String(end, StandardCharsets.UTF_8).lines().toList();
    for (int i = lines.size() - 1; i >= 0; i--) {
      try {
        return JSON.decode(lines.get(i).getBytes(StandardCharsets.UTF_8)).sequence();
      } catch (IllegalArgumentException e) {
        LOG.debug("line {} from the end of the history is not an entry", lines.size() - i, e);
      }
    }
    if (lines.size() > 1) {
      throw new IOException("the file is not an audit history; give another --audit_file");
    }
    return 0;
  }
}
