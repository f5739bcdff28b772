package io.registrar.example.master.access;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The parsed content of files, reloaded on change. The files are polled on access, at most once a
 * second. They are read only when unchanged between two polls, because a partly copied file may
 * look complete. While they are invalid, as during a rotation, the previous content stays in use.
 * Thread-safe.
 *
 * @param <T> the parsed type
 */
public final class WatchedFiles<T> {
  private static final Logger LOG = LoggerFactory.getLogger(WatchedFiles.class);
  private static final long POLL_NANOS = Duration.ofSeconds(1).toNanos();

  private final List<Path> files;
  private final Reader<T> reader;
  private final AtomicLong nextPoll = new AtomicLong();
  private volatile T current;
  private List<Object> fingerprint;
  private List<Object> last;
  private String lastWarning = "";

  /** Reads the files. */
  @FunctionalInterface
  public interface Reader<T> {
    T read() throws IOException;
  }

  /**
   * Reads the initial content.
   *
   * @throws IOException if they cannot be used
   */
  public WatchedFiles(List<Path> files, Reader<T> reader) throws IOException {
    this.files = List.copyOf(files);
    this.reader = reader;
    this.fingerprint = fingerprint();
    this.last = fingerprint;
    this.current = reader.read();
    nextPoll.set(System.nanoTime() + POLL_NANOS);
  }

  /** The current content. */
  public T current() {
    long due = nextPoll.get();
    long now = System.nanoTime();
    if (now - due >= 0 && nextPoll.compareAndSet(due, now + Long.MAX_VALUE / 2)) {
      try {
        poll(); // one at a time, or a hung disk would take every request thread in turn
      } finally {
        nextPoll.set(now + POLL_NANOS);
      }
    }
    return current;
  }

  /** Reloads the files, even if unchanged. */
  synchronized void readAgain() {
    lastWarning = "";
    try {
      read(fingerprint());
    } catch (IOException e) {
      LOG.warn("cannot reload {}; keeping the previous content: {}", files, e.getMessage());
    }
  }

  private void read(List<Object> found) throws IOException {
    current = reader.read();
    fingerprint = found;
    last = found;
    lastWarning = "";
    LOG.info("reloaded {}", files);
  }

  private synchronized void poll() {
    try {
      List<Object> found = fingerprint();
      boolean stable = found.equals(last);
      last = found;
      if (stable && !found.equals(fingerprint)) {
        read(found);
      }
    } catch (IOException e) {
      String why = String.valueOf(e.getMessage());
      if (!why.equals(lastWarning)) {
        lastWarning = why; // once, not every second
        LOG.warn("cannot reload {}; keeping the previous content: {}", files, why);
      }
    }
  }

  private List<Object> fingerprint() throws IOException {
    List<Object> found = new ArrayList<>();
    for (Path file : files) {
      BasicFileAttributes attributes = Files.readAttributes(file, BasicFileAttributes.class);
      found.add(attributes.lastModifiedTime());
      found.add(attributes.size());
      found.add(String.valueOf(attributes.fileKey()));
    }
    return found;
  }
}
