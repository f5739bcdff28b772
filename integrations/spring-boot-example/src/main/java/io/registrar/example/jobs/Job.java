package io.registrar.example.jobs;

import io.registrar.record.RecordType;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/** A command to run. It is kept for a week after it has finished. */
record Job(String id, String command, Optional<Instant> finished) {
  static final RecordType<Job> TYPE =
      RecordType.json("job", Job.class, Job::id).expiring(Job::finished, Duration.ofDays(7));
}
