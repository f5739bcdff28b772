package io.registrar.log.internal.runtime.loop;

import io.registrar.internal.base.thread.Daemons;
import io.registrar.internal.base.thread.SurvivingTask;
import io.registrar.log.internal.storage.RecordStore;
import io.registrar.log.paxos.MemberId;
import java.io.IOException;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/**
 * Deletes obsolete segments on a thread of its own. A file system takes tens of milliseconds to
 * free one, for which no commit should wait.
 */
final class SegmentDeleter implements AutoCloseable {
  private final RecordStore store;
  private final Mailbox replica;
  private final long delayMillis;
  private final ScheduledThreadPoolExecutor thread =
      Daemons.scheduler(Daemons.named("log-segment-deleter"));

  SegmentDeleter(MemberId self, RecordStore store, Mailbox replica) {
    // All members truncate at the same entry, and a disk that frees a file is slow to sync.
    this.delayMillis = (self.value() - 1) % 7 * 100L;
    thread.setExecuteExistingDelayedTasksAfterShutdownPolicy(false);
    this.store = store;
    this.replica = replica;
  }

  /** Has every segment deleted that is obsolete now. Does not block. */
  void wake() {
    thread.schedule(SurvivingTask.loop(this::deleteAll), delayMillis, TimeUnit.MILLISECONDS);
  }

  private void deleteAll() {
    try {
      boolean more = true;
      while (more && !thread.isShutdown()) {
        more = store.deleteObsoleteSegment();
      }
    } catch (IOException | RuntimeException | Error e) {
      replica.put( // which ends, as after any failed write
          () -> {
            throw e;
          });
    }
  }

  /** Does not wait; closing the store does. */
  @Override
  public void close() {
    thread.shutdown();
  }
}
