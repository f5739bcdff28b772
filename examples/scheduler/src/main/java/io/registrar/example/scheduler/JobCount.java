package io.registrar.example.scheduler;

import io.registrar.record.RecordType;

/**
 * A singleton counter of submitted jobs, so that no job number is reused.
 *
 * @param submitted the number of the last job
 */
record JobCount(long submitted) {
  static final String ID = "jobs";
  static final RecordType<JobCount> TYPE =
      RecordType.json("job-count", JobCount.class, count -> ID);
}
