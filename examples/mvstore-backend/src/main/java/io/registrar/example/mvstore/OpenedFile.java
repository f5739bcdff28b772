package io.registrar.example.mvstore;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/**
 * Notices that the engine's file was deleted or replaced. A new file key alone proves nothing,
 * because some file systems renumber files. So the file's time of change must also differ from the
 * one that the engine's last write has left. The file is never opened here, because closing it
 * would release the engine's lock.
 */
final class OpenedFile {
  private record Stamp(Object key, Object changed) {}

  private final Path file;

  /** What the engine's last write has left at the path; empty if the system does not tell. */
  private volatile Optional<Stamp> own;

  private volatile boolean writing;
  private volatile boolean replaced;

  /** Call this once the engine has opened the file. */
  OpenedFile(Path file) {
    this.file = file;
    this.own = stamp();
  }

  /** Runs a write of the engine. If that shows at the path, the path leads to the engine's file. */
  void write(Runnable write) {
    writing = true;
    try {
      Optional<Object> before = stamp().map(Stamp::changed);
      write.run();
      Optional<Stamp> after = stamp();
      boolean shows = before.isPresent() && !before.equals(after.map(Stamp::changed));
      if (shows && after.isPresent()) {
        own = after;
      } else {
        replaced = differs(own, after);
      }
    } finally {
      writing = false;
    }
  }

  /** For any thread. Waits for no write. */
  boolean isGone() {
    Optional<Stamp> left = own;
    Optional<Stamp> now = stamp();
    if (!writing && left.equals(own)) {
      replaced = differs(left, now);
    }
    return replaced || Files.notExists(file);
  }

  private static boolean differs(Optional<Stamp> own, Optional<Stamp> now) {
    return own.isPresent()
        && now.isPresent()
        && !own.get().key().equals(now.get().key())
        && !own.get().changed().equals(now.get().changed());
  }

  private Optional<Stamp> stamp() {
    try {
      Map<String, Object> found = Files.readAttributes(file, "unix:fileKey,ctime");
      return Optional.ofNullable(found.get("fileKey"))
          .map(key -> new Stamp(key, Objects.requireNonNull(found.get("ctime"))));
    } catch (IOException | UnsupportedOperationException e) {
      return Optional.empty(); // the file is missing, or the system has no such attributes
    }
  }
}
