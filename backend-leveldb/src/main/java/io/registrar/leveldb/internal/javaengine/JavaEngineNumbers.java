package io.registrar.leveldb.internal.javaengine;

import java.io.File;
import java.util.concurrent.atomic.AtomicLong;

/**
 * [Internal] Replaces the port's counter of file numbers, which it recovers from the manifest
 * alone. After a failed or killed compaction the newest log has a higher number. The port would
 * overwrite that log before its writes are safe elsewhere, or keep it and replay it after newer
 * ones.
 *
 * @hidden
 */
public final class JavaEngineNumbers {
  private final AtomicLong next;

  public JavaEngineNumbers(long first) {
    next = new AtomicLong(first);
  }

  public long get() {
    return next.get();
  }

  public long getAndIncrement() {
    return next.getAndIncrement();
  }

  /** Called once, when the manifest has been read. */
  public void set(long recovered) {
    next.set(recovered);
    for (File file : JavaEngineFileNames.listFiles(JavaEngineOpening.current().directory())) {
      String name = file.getName();
      if (name.matches("\\d{1,18}\\.log")) {
        next.accumulateAndGet(Long.parseLong(name.replace(".log", "")) + 1, Math::max);
      }
    }
  }
}
