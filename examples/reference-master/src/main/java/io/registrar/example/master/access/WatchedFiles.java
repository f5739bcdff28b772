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
  private static final long LOOK_AGAIN_NANOS = Duration.ofSeconds(1).toNanos();

  private final List<Path> files;
  private final Reader<T> reader;
  private final AtomicLong look = new AtomicLong();
  private volatile T current;
  private List<Object> marks;
  private List<Object> last;
  private String told = "";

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
    this.marks = marks();
    this.last = marks;
    this.current = reader.read();
    look.set(System.nanoTime() + LOOK_AGAIN_NANOS);
  }

  /** The current content. */
  public T current() {
    long due = look.get();
    long now = System.nanoTime();
    if (now - due >= 0 && look.compareAndSet(due, now + LOOK_AGAIN_NANOS)) {
      lookAgain();
    }
    return current;
  }

  /** Reloads the files, even if unchanged. */
  synchronized void readAgain() {
    told = "";
    try {
      read(marks());
    } catch (IOException e) {
      LOG.warn("cannot reload {}; keeping the previous content: {}", files, e.getMessage());
    }
  }

  private void read(List<Object> found) throws IOException {
    current = reader.read();
    marks = found;
    last = found;
    told = "";
    LOG.info("reloaded {}", files);
  }

  private synchronized void lookAgain() {
    try {
      List<Object> found = marks();
      boolean still = found.equals(last);
      last = found;
      if (still && !found.equals(marks)) {
        read(found);
      }
    } catch (IOException e) {
      String why = String.valueOf(e.getMessage());
      if (!why.equals(told)) {
        told = why; // once, not every second
        LOG.warn("cannot reload {}; keeping the previous content: {}", files, why);
      }
    }
  }

  private List<Object> marks() throws IOException {
    List<Object> found = new ArrayList<>();
    for (Path file : files) {
      BasicFileAttributes is = Files.readAttributes(file, BasicFileAttributes.class);
      found.add(is.lastModifiedTime());
      found.add(is.size());
      found.add(String.valueOf(is.fileKey()));
    }
    return found;
  }
}
