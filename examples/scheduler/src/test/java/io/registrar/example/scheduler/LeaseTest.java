package io.registrar.example.scheduler;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import io.registrar.Refusal;
import io.registrar.RegistryEdit;
import io.registrar.leader.LeaderElector;
import io.registrar.memory.SharedMemory;
import io.registrar.testing.TestRegistrar;
import io.registrar.watch.Watch;
import java.nio.file.Path;
import java.time.Duration;
import java.util.AbstractList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LeaseTest {
  private static final Duration SOON = Duration.ofSeconds(30);
  private static final Job JOB = new Job("job-1", "make", 0, Optional.empty(), Optional.empty());

  @AutoClose
  private final TestRegistrar registry = TestRegistrar.of(Job.TYPE, Lease.TYPE, JobEvent.TYPE);

  @BeforeEach
  void submit() {
    registry.apply(LeaseTest::submit);
  }

  private static Job submit(RegistryEdit edit) throws Refusal {
    edit.put(Job.TYPE, JOB);
    return JOB;
  }

  @Test
  void aSilentWorkersJobGoesToAnotherWithAGreaterToken() {
    Lease first = registry.apply(new LeaseJob("ann")).orElseThrow();
    registry.clock().advance(Duration.ofSeconds(10));
    Lease second = registry.apply(new LeaseJob("bob")).orElseThrow();
    assertThat(second.token()).isGreaterThan(first.token());
    registry.refuse(new RenewLease(first.job(), first.token()));

    assertThat(registry.registry().all(JobEvent.TYPE))
        .map(JobEvent::text)
        .containsExactly("job-1 is queued again");
  }

  @Test
  void aWorkerThatRenewsKeepsItsJobAlsoThroughAFailover() {
    Lease lease = registry.apply(new LeaseJob("ann")).orElseThrow();
    for (int i = 0; i < 10; i++) {
      registry.clock().advance(Duration.ofSeconds(4));
      registry.apply(new RenewLease(lease.job(), lease.token()));
    }
    registry.failOver();
    registry.clock().advance(Duration.ofSeconds(9));
    assertThat(registry.apply(new LeaseJob("bob"))).isEmpty();
    registry.apply(new FinishJob(lease.job(), "ann", "ok"));
    assertThat(registry.registry().count(Lease.TYPE)).isZero();
  }

  @Test
  void anEndedLeaseDoesNotCostTheOthersTheirRenewal() {
    Lease lease = registry.apply(new LeaseJob("ann")).orElseThrow();
    var all =
        new RenewLeases(
            List.of(
                new RenewLease("gone", 1),
                new RenewLease(lease.job(), lease.token() - 1),
                new RenewLease(lease.job(), lease.token())));
    for (int i = 0; i < 10; i++) {
      registry.clock().advance(Duration.ofSeconds(4));
      assertThat(registry.apply(all)).map(Lease::token).containsExactly(lease.token());
    }
  }

  @Test
  void aClientResumesAtTheNextLeader(@TempDir Path work) throws Exception {
    SharedMemory memory = new SharedMemory();
    SharedMemory link = memory.link();
    Client client = new Client();
    try (LeaderElector first = start(link, work.resolve("1"))) {
      first.awaitLead(SOON).applyAndWait(LeaseTest::submit).result();
      try (LeaderElector second = start(memory, work.resolve("2"))) {
        second.current(SOON);
        try (Watch watch = client.follow(first)) {
          assertThat(client.applied.tryAcquire(30, TimeUnit.SECONDS)).isTrue();
        }
        link.cutOff();
        memory.letLeaseRunOut();
        second.awaitLead(SOON).applyAndWait(new LeaseJob("ann")).result();
        try (Watch watch = client.follow(second)) {
          assertThat(client.applied.tryAcquire(30, TimeUnit.SECONDS)).isTrue();
        }
        assertThat(client.jobs).containsOnlyKeys(JOB.id());
        assertThat(client.jobs.get(JOB.id()).worker()).contains("ann");
      }
    }
  }

  @Test
  void aResetThatBreaksOffLeavesTheClientItsRecordsAndTheirPosition(@TempDir Path work)
      throws Exception {
    Client client = new Client();
    try (LeaderElector master = start(new SharedMemory(), work)) {
      master.awaitLead(SOON).applyAndWait(LeaseTest::submit).result();
      try (Watch watch = client.follow(master)) {
        assertThat(client.applied.tryAcquire(30, TimeUnit.SECONDS)).isTrue();
      }
      String position = client.position;
      List<Watch.Change<Job>> broken =
          new AbstractList<>() {
            @Override
            public Watch.Change<Job> get(int index) {
              throw new IllegalStateException("the stream broke");
            }

            @Override
            public int size() {
              return 1;
            }
          };
      var update = new Watch.Update<>(master.current(SOON), broken, false);
      assertThatIllegalStateException()
          .isThrownBy(() -> client.apply(new Watch.Event<>(update, "later", true)));
      assertThat(client.jobs).containsOnlyKeys(JOB.id());
      assertThat(client.position).isEqualTo(position);
    }
  }

  private static LeaderElector start(SharedMemory memory, Path work) {
    return LeaderElector.on("memory", work, memory::open)
        .types(Job.TYPE, Lease.TYPE, JobEvent.TYPE)
        .start();
  }

  private static final class Client {
    volatile Map<String, Job> jobs = new ConcurrentHashMap<>();
    final Semaphore applied = new Semaphore(0);
    private volatile String position = "";

    Watch follow(LeaderElector elector) {
      return elector.watchAfter(Job.TYPE, position, this::apply);
    }

    private void apply(Watch.Event<Job> event) {
      Map<String, Job> next = event.reset() ? new ConcurrentHashMap<>() : jobs;
      for (Watch.Change<Job> change : event.update().changes()) {
        next.compute(change.id(), (id, before) -> change.after().orElse(null));
      }
      jobs = next;
      position = event.position();
      applied.release();
    }
  }
}
