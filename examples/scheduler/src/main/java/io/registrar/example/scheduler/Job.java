package io.registrar.example.scheduler;

import io.registrar.record.RecordType;
import java.util.Optional;

/**
 * An unfinished job. Finished jobs appear only in the history.
 *
 * @param id {@code job-} and its number in 12 digits, so that ids sort in submission order
 * @param command the command that a worker runs
 * @param worker the last assigned worker, if any
 * @param attempts the number of assignments
 */
record Job(String id, String command, Optional<String> worker, int attempts) {
  static final RecordType<Job> TYPE = RecordType.json("job", Job.class, Job::id);

  Job givenTo(String taker) {
    return new Job(id, command, Optional.of(taker), attempts + 1);
  }

  Job withoutWorker() {
    return new Job(id, command, Optional.empty(), attempts);
  }
}
