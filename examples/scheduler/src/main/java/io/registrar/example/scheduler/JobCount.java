package io.registrar.example.scheduler;

import io.registrar.record.RecordType;

/** The number of the last submitted job, so that no number is reused. There is one such record. */
record JobCount(long submitted) {
  static final String ID = "jobs";
  static final RecordType<JobCount> TYPE =
      RecordType.json("job-count", JobCount.class, count -> ID);
}
