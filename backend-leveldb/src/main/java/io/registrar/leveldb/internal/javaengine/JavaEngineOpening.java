package io.registrar.leveldb.internal.javaengine;

import java.io.Closeable;
import java.io.File;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Objects;
import java.util.Optional;
import org.iq80.leveldb.DB;

/**
 * One run of the port's constructor. The classes that replace the port's find it by their thread,
 * because the port passes them nothing of ours.
 *
 * @param files opened so far, newest first. After a failure they are closed in that order, so the
 *     lock file, which the port opens first, is released last
 */
record JavaEngineOpening(
    File directory, JavaEngineCompactions compactions, Deque<Closeable> files) {
  private static final ThreadLocal<JavaEngineOpening> CURRENT = new ThreadLocal<>();

  interface Construction {
    DB run(JavaEngineCompactions compactions) throws IOException;
  }

  /** A failed constructor leaves its files open, and its lock would refuse every later opening. */
  static DB openOrRelease(File directory, Construction port) throws IOException {
    var opening = new JavaEngineOpening(directory, new JavaEngineCompactions(), new ArrayDeque<>());
    CURRENT.set(opening);
    try {
      return port.run(opening.compactions);
    } catch (IOException | RuntimeException | Error failure) {
      JavaEngineFiles.close(opening.files, failure);
      throw failure;
    } finally {
      CURRENT.remove();
    }
  }

  static JavaEngineOpening current() {
    return Objects.requireNonNull(CURRENT.get(), "this thread is opening no store");
  }

  static void note(Closeable file) {
    Optional.ofNullable(CURRENT.get()).ifPresent(opening -> opening.files.push(file));
  }
}
