package io.registrar.example.scheduler;

import io.registrar.record.RecordType;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/**
 * A worker's right to run a job, for as long as it renews that.
 *
 * @param token greater than that of every earlier lease
 */
record Lease(String job, String worker, long token, Instant renewed) {
  static final RecordType<Lease> TYPE =
      RecordType.json("lease", Lease.class, Lease::job)
          .expiring(lease -> Optional.of(lease.renewed()), Duration.ofSeconds(5))
          .withGrace(Duration.ofSeconds(10))
          .onExpiry(RequeueJob::new);
}
