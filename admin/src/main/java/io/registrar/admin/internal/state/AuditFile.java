package io.registrar.admin.internal.state;

import io.registrar.Registrar;
import io.registrar.internal.base.disk.NamedFiles;
import io.registrar.internal.base.disk.NewNames;
import io.registrar.internal.base.disk.OwnerOnly;
import io.registrar.internal.base.thread.Daemons;
import io.registrar.record.AuditEntry;
import io.registrar.record.JsonCodec;
import io.registrar.record.Registry;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Appends the history to a file, one entry per line, while this master leads. Resumes after the
 * file's last entry, so it also catches up on other leaders' terms. Commits never wait for it. A
 * stream has no last entry, so each term writes the whole history to it.
 *
 * <p>If the file {@code NAME} is empty because it was rotated, the position comes from {@code
 * .NAME.last} beside it.
 */
final class AuditFile {
  private static final Logger LOG = LoggerFactory.getLogger(AuditFile.class);
  private static final JsonCodec<AuditEntry> JSON = JsonCodec.of(AuditEntry.class);
  private static final long PERIOD_MILLIS = 250;
  private static final int LONGEST_LINE = 256 * 1024;

  private final Registrar registrar;
  private final Path file;
  private long written = -1;
  private @Nullable OutputStream stream; // kept open: closing it would end a pipe's reader
  private boolean failed;

  private AuditFile(Registrar registrar, Path file) {
    this.registrar = registrar;
    this.file = file;
  }

  /**
   * Appends in the background until the term is over.
   *
   * @return completes after the last write
   */
  static CompletableFuture<Void> follow(Registrar registrar, Path file, CompletableFuture<?> over) {
    AuditFile follower = new AuditFile(registrar, file);
    ScheduledExecutorService timer = Daemons.scheduler("audit-file");
    timer.scheduleWithFixedDelay(follower::catchUp, 0, PERIOD_MILLIS, TimeUnit.MILLISECONDS);
    CompletableFuture<Void> finished = new CompletableFuture<>();
    over.thenRun(
        () -> {
          timer.execute(follower::catchUp);
          timer.execute(follower::closeStream);
          timer.execute(() -> finished.complete(null));
          timer.shutdown();
        });
    return finished;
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
    if (stream == null && NamedFiles.isStream(file)) {
      stream = NamedFiles.append(file);
    }
    if (stream != null) {
      written = numberOf(write(registry, Optional.empty(), stream));
      return;
    }
    // Tells where a file that was rotated before this term had ended.
    Path mark = file.resolveSibling("." + file.getFileName() + ".last");
    Optional<AuditEntry> newest;
    try (FileChannel channel = OwnerOnly.open(file, StandardOpenOption.APPEND)) {
      if (channel.size() == 0) {
        // If a power loss took a new file but left the mark, its entries would never be written
        // again.
        NewNames.syncOrWarn(file, LOG);
      }
      OutputStream out = Channels.newOutputStream(channel);
      Optional<AuditEntry> last = lastEntry(file, out);
      if (last.isEmpty() && Files.isReadable(mark)) {
        last = lastEntry(mark, OutputStream.nullOutputStream());
      }
      newest = write(registry, last, out);
      channel.force(true);
    }
    written = numberOf(newest);
    try {
      if (newest.isPresent()) {
        writeMark(mark, newest.get());
      }
    } catch (IOException e) {
      LOG.debug("without {}, a new term repeats the history in a rotated file", mark, e);
    }
  }

  private static void writeMark(Path mark, AuditEntry entry) throws IOException {
    try (OutputStream out =
        Channels.newOutputStream(OwnerOnly.open(mark, StandardOpenOption.TRUNCATE_EXISTING))) {
      out.write(line(entry));
    }
    OwnerOnly.restrict(mark); // an earlier release gave it the default mode
  }

  private static long numberOf(Optional<AuditEntry> entry) {
    return entry.map(AuditEntry::sequence).orElse(0L);
  }

  /** Appends what follows the last entry, and returns the history's newest. */
  private Optional<AuditEntry> write(Registry registry, Optional<AuditEntry> last, OutputStream out)
      throws IOException {
    List<AuditEntry> history = AuditEntry.history(registry).toList();
    long after = Math.max(written, numberOf(last.filter(it -> isOf(history, it))));
    for (AuditEntry entry : history) {
      if (entry.sequence() > after) {
        out.write(line(entry));
      }
    }
    return history.stream().reduce((earlier, later) -> later);
  }

  /** Another registry, or this one before a rollback, has other entries of the same numbers. */
  private static boolean isOf(List<AuditEntry> history, AuditEntry entry) {
    return history.stream()
        .filter(ours -> ours.sequence() >= entry.sequence())
        .findFirst()
        .filter(ours -> ours.sequence() > entry.sequence() || ours.equals(entry))
        .isPresent();
  }

  private static byte[] line(AuditEntry entry) {
    String json = new String(JSON.encode(entry, null), StandardCharsets.UTF_8);
    return (json + "\n").getBytes(StandardCharsets.UTF_8);
  }

  private void closeStream() {
    try (OutputStream open = stream) {
      stream = null;
    } catch (IOException e) {
      LOG.warn("cannot close {}", file, e);
    }
  }

  /**
   * Returns the last entry. Existing content is never changed; a partial line left by a crash is
   * only terminated.
   */
  private static Optional<AuditEntry> lastEntry(Path file, OutputStream out) throws IOException {
    byte[] end;
    try (InputStream in = Files.newInputStream(file)) {
      in.skipNBytes(Math.max(0, Files.size(file) - LONGEST_LINE));
      end = in.readAllBytes();
    }
    if (end.length > 0 && end[end.length - 1] != '\n') {
      out.write('\n');
    }
    List<String> lines = new String(end, StandardCharsets.UTF_8).lines().toList();
    for (int i = lines.size() - 1; i >= 0; i--) {
      try {
        return Optional.of(JSON.decode(lines.get(i).getBytes(StandardCharsets.UTF_8)));
      } catch (IllegalArgumentException e) {
        LOG.debug("line {} from the end of the history is not an entry", lines.size() - i, e);
      }
    }
    if (lines.size() > 1) {
      throw new IOException("the file is not an audit history; name another audit file");
    }
    return Optional.empty();
  }
}
