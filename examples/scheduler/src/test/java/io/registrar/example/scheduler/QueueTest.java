package io.registrar.example.scheduler;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.registrar.testing.TestRegistrar;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

class QueueTest {
  @AutoClose
  private final TestRegistrar registry = TestRegistrar.of(Job.TYPE, Lease.TYPE, JobEvent.TYPE);

  @Test
  void aHigherPriorityGoesFirstAndEqualOnesInTheirOrder() {
    submit("job-1", 0);
    submit("job-2", 10);
    submit("job-3", 2);
    submit("job-4", 10);
    assertThat(new String[] {take(), take(), take(), take(), take()})
        .containsExactly("job-2", "job-4", "job-3", "job-1", "none");
  }

  @Test
  void aJobThatRunsTooLongLosesItsLeaseAndIsTriedAgainAfterADelay() {
    submit("job-1", 0);
    Lease lease = registry.apply(new LeaseJob("ann")).orElseThrow();
    RenewLease renewal = new RenewLease(lease.job(), lease.token());
    for (long second = 0; second < Job.TIMEOUT.toSeconds(); second += 4) {
      registry.apply(renewal);
      registry.clock().advance(Duration.ofSeconds(4));
    }
    registry.refuse(renewal);
    registry.refuse(new FinishJob("job-1", "ann", "late"));
    registry.failOver();
    registry.clock().advance(Job.RETRY_DELAY.minusSeconds(1));
    assertThat(take()).isEqualTo("none");
    registry.clock().advance(Duration.ofSeconds(1));
    assertThat(take()).isEqualTo("job-1");
  }

  @Test
  void aJobWithoutAPriorityAndATimeIsQueued() {
    byte[] stored = "{\"id\":\"job-1\",\"command\":\"make\",\"attempts\":0}".getBytes(UTF_8);
    assertThat(Job.TYPE.codec().decode(stored)).isEqualTo(job("job-1", 0));
  }

  private static Job job(String id, int priority) {
    return new Job(id, "make", priority, Optional.empty(), Optional.empty());
  }

  private void submit(String id, int priority) {
    registry.apply(
        edit -> {
          edit.put(Job.TYPE, job(id, priority));
          return id;
        });
  }

  private String take() {
    return registry.apply(new LeaseJob("bob")).map(Lease::job).orElse("none");
  }
}
