package io.registrar;

import static org.assertj.core.api.Assertions.assertThat;

import io.registrar.record.MasterInfo;
import io.registrar.record.RecordType;
import io.registrar.spi.Batch;
import io.registrar.spi.StorageException;
import io.registrar.spi.StorageSession;
import io.registrar.spi.support.Deadline;
import io.registrar.spi.support.Uninterruptibly;
import java.time.Duration;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Callers that each wait for their answer share one slow commit, and do not take turns. */
@Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class SlowCommitTest {
  record Note(String id, int value) {}

  private static final RecordType<Note> NOTE = RecordType.json("note", Note.class, Note::id);
  private static final Duration COMMIT = Duration.ofMillis(50);
  private static final int CALLERS = 600;

  private final ScriptedStorage storage = new ScriptedStorage();
  private final Semaphore idle = new Semaphore(CALLERS);
  private final Semaphore decided = new Semaphore(0);
  private final AtomicInteger sharedInARow = new AtomicInteger();
  private int writes;

  @Test
  void callersThatTakeMillisecondsToSubmitAgainShareOneCommit() throws Exception {
    RegistrarOptions options = RegistrarOptions.leading(new MasterInfo("m", "", "", "")).build();
    try (Registrar registrar = Registrar.recover(storage, options)) {
      storage.then(this::slowly);
      Deadline deadline = Deadline.after(Duration.ofSeconds(40));
      while (sharedInARow.get() < 3) {
        assertThat(deadline.hasPassed()).as("the callers still take turns").isFalse();
        for (int caller = 0; caller < CALLERS / 2; caller++) {
          write(registrar);
        }
        decided.acquire(CALLERS / 2); // the writer has run dry, and the other half comes late
        LockSupport.parkNanos(2_000_000);
      }
    }
  }

  private long slowly(StorageSession session, Batch batch, Duration timeout)
      throws StorageException {
    storage.then(this::slowly);
    sharedInARow.updateAndGet(before -> batch.puts().size() == CALLERS ? before + 1 : 0);
    Uninterruptibly.sleep(COMMIT);
    return session.commit(batch, timeout);
  }

  private void write(Registrar registrar) throws InterruptedException {
    idle.acquire();
    Note note = new Note("n" + writes % CALLERS, writes++);
    registrar.apply(edit -> put(edit, note), Principal.MASTER).thenRun(idle::release);
  }

  private boolean put(RegistryEdit edit, Note note) throws Refusal {
    edit.put(NOTE, note);
    decided.release();
    return true;
  }
}
