package io.registrar.shedlock;

import static io.registrar.shedlock.LockContractTest.named;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.registrar.Registrar;
import io.registrar.fixture.net.FreePorts;
import io.registrar.leader.LeaderElector;
import io.registrar.record.Codec;
import io.registrar.record.RecordType;
import io.registrar.shedlock.Callers.Call;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import net.javacrumbs.shedlock.core.LockProvider;

/** Three masters on a log, whose calls wait for a codec and then for a lost majority. */
public final class WaitingCalls {
  static final String PASSED = "no call kept its carrier";

  private static final Duration LONG = Duration.ofMinutes(2);

  private final Callers callers;
  private final List<LeaderElector> standbys = new ArrayList<>();
  private final RecordType<String> note = RecordType.of("note", new WaitingCodec(), id -> id);
  private final LeaderElector leader;
  private final Registrar registrar;
  private volatile CompletableFuture<Thread> encoder = new CompletableFuture<>();
  private volatile CompletableFuture<Void> mayEncode = CompletableFuture.completedFuture(null);

  /** Takes the kind of threads and a work directory. */
  public static void main(String[] arguments) {
    try {
      var calls =
          new WaitingCalls(new Callers(Callers.Kind.valueOf(arguments[0])), Path.of(arguments[1]));
      calls.waitForACodec();
      calls.writeBesideAMonitor();
      calls.waitForTheLead();
      calls.waitForALostMajority();
      System.out.println(PASSED);
    } catch (Exception | AssertionError e) {
      System.out.println(e.toString().replace('\n', ' '));
      e.printStackTrace();
    }
    Runtime.getRuntime().halt(0); // the calls still wait
  }

  private WaitingCalls(Callers callers, Path work) {
    this.callers = callers;
    String members =
        Stream.of(1, 2, 3)
            .map(id -> id + "@127.0.0.1:" + FreePorts.next())
            .collect(Collectors.joining(","));
    for (String id : List.of("1", "2", "3")) {
      // The lease must outlast the checks after the loss of the majority.
      var options =
          Map.of("log_replica_id", id, "log_members", members, "log_election_timeout", "20secs");
      standbys.add(
          LeaderElector.on("replicated_log", work.resolve(id), options).types(note).start());
    }
    leader =
        await()
            .atMost(LONG)
            .until(
                () -> standbys.stream().filter(it -> it.registrar().isPresent()).findAny(),
                found -> found.isPresent())
            .orElseThrow();
    standbys.remove(leader);
    registrar = leader.registrar().orElseThrow();
  }

  private Callable<?> put(String id) {
    return () ->
        registrar.applyAndWait(
            edit -> {
              edit.put(note, id);
              return true;
            });
  }

  /** An operation runs on its caller's thread only while the writer has nothing else to do. */
  private void waitForACodec() throws Exception {
    boolean onItsCaller = false;
    for (int round = 0; round < 100 && !onItsCaller; round++) {
      encoder = new CompletableFuture<>();
      mayEncode = new CompletableFuture<>();
      Call write = callers.start("a write in its codec", put("note " + round));
      onItsCaller = encoder.get() == write.thread();
      callers.requireFreeCarrier(write);
      mayEncode.complete(null);
      write.end().get();
    }
    assertThat(onItsCaller).as("an operation ran on its caller's thread").isTrue();
  }

  /** The program's own monitor keeps the only carrier, so the other write must not need it. */
  private void writeBesideAMonitor() throws Exception {
    Object monitor = new Object();
    for (int round = 0; round < 20; round++) {
      Callable<?> write = put("inside " + round);
      Callable<?> insideMonitor =
          () -> {
            synchronized (monitor) {
              return write.call();
            }
          };
      Call free = callers.start("a write", put("beside " + round));
      callers.start("a write inside a monitor", insideMonitor).end().get();
      free.end().get();
    }
  }

  private void waitForTheLead() {
    Call waiting = callers.start("awaitLead", () -> standbys.get(0).awaitLead(LONG));
    callers.requireFreeCarrier(waiting);
    waiting.thread().interrupt();
  }

  private void waitForALostMajority() throws Exception {
    LockProvider locks = new RegistrarLockProvider(leader);
    Callable<?> lock = () -> locks.lock(named("job", LONG, Duration.ZERO));
    Callable<?> lockAndUnlock =
        () -> {
          locks.lock(named("job", LONG, Duration.ZERO)).orElseThrow().unlock();
          return standbys.get(0).current(LONG);
        };
    callers.start("a healthy lock and read", lockAndUnlock).end().get();
    standbys.forEach(LeaderElector::close);
    callers.requireFreeCarrier(callers.start("a write", put("late")));
    callers.requireFreeCarrier(callers.start("a second write", put("later")));
    callers.requireFreeCarrier(callers.start("a current read", () -> leader.current(LONG)));
    callers.requireFreeCarrier(callers.start("a lock", lock));
  }

  private final class WaitingCodec implements Codec<String> {
    @Override
    public String decode(byte[] bytes) {
      return new String(bytes, UTF_8);
    }

    @Override
    public byte[] encode(String value, byte[] previous) {
      encoder.complete(Thread.currentThread());
      mayEncode.join();
      return value.getBytes(UTF_8);
    }
  }
}
