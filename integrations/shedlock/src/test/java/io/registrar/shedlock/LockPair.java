package io.registrar.shedlock;

import static java.time.Duration.ZERO;
import static java.time.Duration.ofMillis;
import static org.awaitility.Awaitility.await;

import io.registrar.Registrar;
import io.registrar.memory.SharedMemory;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

/** Two instances on one registry, in a time that passes only when the test says so. */
final class LockPair implements AutoCloseable {
  final SharedMemory memory = new SharedMemory();
  final List<LockInstance> instances = new ArrayList<>();
  private final AtomicLong millis = new AtomicLong();
  private final Random origins = new Random(1);
  private final Path work;
  private int started;

  LockPair(Path work) {
    this.work = work;
    fill();
  }

  long now() {
    return millis.get();
  }

  void pass(long length) {
    millis.addAndGet(length);
  }

  LockInstance leader() {
    return await()
        .pollInSameThread()
        .pollDelay(ZERO)
        .pollInterval(ofMillis(1))
        .atMost(LockInstance.PATIENCE)
        .until(() -> instances.stream().filter(LockInstance::leads).findAny(), Optional::isPresent)
        .orElseThrow();
  }

  LockInstance standby() {
    return instances.get(1 - instances.indexOf(leader()));
  }

  void failOver() {
    Registrar term = leader().elector.registrar().orElseThrow();
    memory.depose();
    awaitSuccessorOf(term);
  }

  void awaitSuccessorOf(Registrar term) {
    term.terminated().orTimeout(1, TimeUnit.MINUTES).join();
    leader();
  }

  /** The new processes know nothing but the records. */
  void restart(List<LockInstance> which) {
    List.copyOf(which).forEach(LockInstance::close);
    instances.removeAll(List.copyOf(which));
    fill();
  }

  /** The standby takes over before the leader's new process starts. */
  void replaceLeader() {
    LockInstance old = leader();
    old.close();
    instances.remove(old);
    leader();
    fill();
  }

  private void fill() {
    while (instances.size() < 2) {
      Path own = work.resolve("instance-" + started++);
      instances.add(new LockInstance(memory, own, millis, origins.nextLong()));
      leader();
    }
  }

  @Override
  public void close() {
    instances.forEach(LockInstance::close);
  }
}
