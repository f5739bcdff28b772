package io.registrar.shedlock;

import java.util.HashSet;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Logs each lock once that is asked of an instance that never leads. That is no warning, because
 * the workers usually have the same method. Thread-safe.
 */
final class RefusedLocks {
  /** A program may make up a name for each request. */
  private static final int MOST = 100;

  private static final Logger LOG = LoggerFactory.getLogger(RegistrarLockProvider.class);

  private final Set<String> logged = new HashSet<>();

  void note(String id) {
    int number = numberIfNew(id);
    if (number > 0) { // outside the monitor, because an appender may wait
      LOG.info(
          "the lock '{}' is never granted here, because this instance never leads; its method runs"
              + " nowhere unless the instances that can lead schedule it too{}",
          id,
          number == MOST ? "; further locks are not logged" : "");
    }
  }

  private synchronized int numberIfNew(String id) {
    return logged.size() < MOST && logged.add(id) ? logged.size() : 0;
  }
}
