package io.registrar.internal.base.net;

import io.registrar.internal.base.message.Causes;
import io.registrar.internal.base.thread.Daemons;
import io.registrar.internal.base.thread.SurvivingTask;
import java.io.IOException;
import java.lang.ref.WeakReference;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The parsed content of files, which a thread of its own polls every second, so that no caller
 * waits for a disk or is answered from files long replaced. They are read only when unchanged
 * between two polls, because a partly copied file may look complete. While they are invalid, as
 * during a rotation, the previous content stays in use. Thread-safe.
 *
 * @param <T> the parsed type
 */
public final class WatchedFiles<T> implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(WatchedFiles.class);
  private static final long POLL_MILLIS = 1_000;

  private final List<Path> files;
  private final Reader<T> reader;
  private final Thread poller;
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
   * Reads the initial content, and watches until this is closed or unreachable.
   *
   * @throws IOException if they cannot be used
   */
  public WatchedFiles(List<Path> files, Reader<T> reader) throws IOException {
    this.files = List.copyOf(files);
    this.reader = reader;
    this.fingerprint = fingerprint();
    this.last = fingerprint;
    this.current = reader.read();
    WeakReference<WatchedFiles<T>> self = new WeakReference<>(this);
    poller = Daemons.unstarted("file-watcher", SurvivingTask.loop(() -> watch(self)));
    if (files.stream().anyMatch(file -> Files.exists(file) && !Files.isRegularFile(file))) {
      LOG.warn("{} will not be reloaded: a pipe can be read only once", files);
    } else {
      poller.start();
    }
  }

  /** The current content. Never blocks. */
  public T current() {
    return current;
  }

  /** Reloads the files, even if unchanged. */
  public synchronized void readAgain() {
    if (poller.isAlive()) {
      lastWarning = "";
      poll(true);
    }
  }

  @Override
  public void close() {
    poller.interrupt();
  }

  private static void watch(WeakReference<? extends WatchedFiles<?>> watched) {
    try {
      while (!watched.refersTo(null)) {
        Thread.sleep(POLL_MILLIS);
        Optional.ofNullable(watched.get()).ifPresent(files -> files.poll(false));
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt(); // closed
    }
  }

  private synchronized void poll(boolean forced) {
    try {
      List<Object> found = fingerprint();
      boolean stable = found.equals(last);
      last = found;
      if (forced || stable && !found.equals(fingerprint)) {
        current = reader.read();
        fingerprint = found;
        lastWarning = "";
        LOG.info("reloaded {}", files);
      }
    } catch (IOException | RuntimeException e) {
      String why = Causes.message(e);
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
