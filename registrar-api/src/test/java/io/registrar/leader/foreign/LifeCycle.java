package io.registrar.leader.foreign;

import static org.awaitility.Awaitility.await;

import io.registrar.RegistryEdit;
import io.registrar.leader.LeaderElector;
import io.registrar.leader.foreign.Trap.Phase;
import io.registrar.leader.foreign.TrappedMaster.Item;
import io.registrar.memory.SharedMemory;
import io.registrar.spi.RecordKey;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

/** Drives a faulty master through its phases beside a healthy one, until its {@link Trap} fires. */
final class LifeCycle implements AutoCloseable {
  static final Duration LONG = Duration.ofSeconds(Long.getLong("foreign.seconds", 90));

  final Trap trap;
  final LeaderElector sound;
  final CompletableFuture<Duration> closingTook = new CompletableFuture<>();
  private final SharedMemory memory = new SharedMemory();
  private final Path work;
  private TrappedMaster trapped;

  LifeCycle(Trap trap, Path work) {
    this.trap = trap;
    this.work = work;
    sound =
        LeaderElector.on("memory", work.resolve("sound"), memory::open)
            .types(TrappedMaster.PLAIN)
            .start();
  }

  TrappedMaster trapped() {
    return trapped;
  }

  /** Returns whether the fault was triggered. */
  boolean run() throws Exception {
    write("first");
    trapped = new TrappedMaster(trap, memory, work.resolve("trapped"));
    LeaderElector elector = trapped.elector;
    if (springsBefore(() -> elector.health().isInOrder())) {
      return true;
    }
    write("second");
    if (springsBefore(() -> has(elector, "second")) || springsIn(Phase.TAKEOVER, this::takeOver)) {
      return true;
    }
    trap.enter(Phase.TERM);
    var done = trapped.work(elector.awaitLead(LONG));
    BooleanSupplier expired =
        () -> {
          sound.handOver(); // it may have taken over under load, and expires no records
          return done.isDone() && !has(elector, "expires");
        };
    if (springsBefore(expired)) {
      return true;
    }
    trap.enter(Phase.END_OF_TERM);
    BooleanSupplier handedOver =
        () -> {
          elector.handOver(); // again, if the sound one has missed its ten seconds
          return sound.registrar().isPresent() && elector.health().isInOrder();
        };
    if (springsBefore(handedOver) || takeOver()) {
      return true;
    }
    trap.enter(Phase.CLOSING);
    beginClosing();
    return springsBefore(closingTook::isDone);
  }

  private boolean springsIn(Phase phase, BooleanSupplier step) {
    trap.enter(phase);
    return step.getAsBoolean();
  }

  /** Hands over until the trapped master leads, which may still be yielding to the sound one. */
  private boolean takeOver() {
    return springsBefore(
        () -> {
          sound.handOver();
          return trapped.hasStartedLeading();
        });
  }

  private void beginClosing() {
    new Thread(
            () -> {
              long begun = System.nanoTime();
              try {
                trapped.elector.close();
              } catch (RuntimeException | Error e) {
                trapped.toldToCallers.add(e);
              }
              closingTook.complete(Duration.ofNanos(System.nanoTime() - begun));
            },
            "closing")
        .start();
  }

  private boolean springsBefore(BooleanSupplier done) {
    until("the phase after " + trap.phase(), () -> trap.sprung.isDone() || done.getAsBoolean());
    return trap.sprung.isDone();
  }

  static void until(String what, Callable<Boolean> condition) {
    await(what)
        .dontCatchUncaughtExceptions()
        .pollInSameThread()
        .pollInterval(Duration.ofMillis(100))
        .atMost(LONG)
        .until(condition);
  }

  void expireLease() {
    memory.letLeaseRunOut();
  }

  /** Whether some master acknowledges a write now. */
  boolean isServed() {
    for (LeaderElector master : List.of(sound, trapped.elector)) {
      var answer =
          master
              .registrar()
              .map(it -> it.apply(RegistryEdit::fencingToken).thenApply(outcome -> true));
      if (answer.isPresent()
          && answer
              .get()
              .exceptionally(failure -> false)
              .completeOnTimeout(false, 1, TimeUnit.SECONDS)
              .join()) {
        return true;
      }
    }
    return false;
  }

  private static boolean has(LeaderElector master, String id) {
    RecordKey key = TrappedMaster.PLAIN.key(id);
    return master.lastCopy().filter(it -> it.registry().records().valueBytes(key) >= 0).isPresent();
  }

  private void write(String id) throws Exception {
    sound
        .awaitLead(LONG)
        .applyAndWait(
            edit -> {
              edit.put(TrappedMaster.PLAIN, new Item(id, Optional.empty()));
              return true;
            })
        .result();
  }

  @Override
  public void close() {
    trap.sprung.complete(Thread.currentThread());
    trap.released.complete(true);
    sound.close();
    if (trapped != null) {
      trapped.elector.close();
    }
  }
}
