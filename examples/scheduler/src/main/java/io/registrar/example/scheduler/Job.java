package io.registrar.example.scheduler;

import io.registrar.Refusal;
import io.registrar.RegistryEdit;
import io.registrar.record.Keys;
import io.registrar.record.RecordIndex;
import io.registrar.record.RecordType;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.Set;

/**
 * An unfinished job. Finished jobs appear only in the history.
 *
 * @param id {@code job-} and its number in 12 digits, so that ids sort in submission order
 * @param worker the last assigned worker, if any
 * @param due when its worker's time is up or, if it has no worker, when it is tried again
 */
record Job(
    String id, String command, int priority, Optional<String> worker, Optional<Instant> due) {
  static final Duration TIMEOUT = Duration.ofHours(1);
  static final Duration RETRY_DELAY = Duration.ofMinutes(1);
  static final RecordType<Job> TYPE =
      RecordType.json("job", Job.class, Job::id).dueAt(Job::due, job -> job::fallDue);
  static final RecordIndex<Job> QUEUE = RecordIndex.of(TYPE, Job::placeInQueue);

  Job givenTo(String taker, Instant now) {
    return new Job(id, command, priority, Optional.of(taker), Optional.of(now.plus(TIMEOUT)));
  }

  Job withoutWorker(Optional<Instant> retry) {
    return new Job(id, command, priority, Optional.empty(), retry);
  }

  /** A running job keeps its place, for the case that its worker becomes unreachable. */
  private Set<String> placeInQueue() {
    return worker.isEmpty() && due.isPresent() ? Set.of() : Set.of(Keys.of(-priority));
  }

  /** A job that has run too long waits for its retry. One that has waited is queued again. */
  private boolean fallDue(RegistryEdit edit) throws Refusal {
    edit.remove(Lease.TYPE, id);
    edit.put(TYPE, withoutWorker(worker.map(slow -> edit.now().plus(RETRY_DELAY))));
    return true;
  }
}
