package io.registrar.campaign.embedder;

import io.registrar.Outcome;
import io.registrar.Registrar;
import io.registrar.RequestKey;
import io.registrar.leader.LeaderElector;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicReference;

/**
 * A master that leads for one term, and sends keyed requests as fast as they commit.
 *
 * <p>Its arguments are its work directory, a file for its report, the term's length, the retention,
 * its {@link Ending}, and settings as {@code name=value}. The report has the writes, the
 * milliseconds that they took, the receipts and the bytes of heap.
 */
public final class KeyedWriter {
  private static final int IN_FLIGHT = 4_000;

  /** How the term ends. */
  public enum Ending {
    CLOSE,
    /** As by a kill: nothing more is saved. */
    HALT
  }

  private KeyedWriter() {}

  public static void main(String[] arguments) throws Exception {
    Map<String, String> settings = new HashMap<>();
    for (String setting : List.of(arguments).subList(5, arguments.length)) {
      settings.put(setting.split("=", 2)[0], setting.split("=", 2)[1]);
    }
    String storage = settings.remove("registry");
    try (LeaderElector elector =
        LeaderElector.on(storage, Path.of(arguments[0]), settings).start()) {
      Registrar registrar = elector.awaitLead(Duration.ofMinutes(2));
      long begun = System.nanoTime();
      long writes = write(registrar, Duration.parse(arguments[2]), Duration.parse(arguments[3]));
      long receipts = registrar.registry().records().count("registrar-receipt");
      long millis = Duration.ofNanos(System.nanoTime() - begun).toMillis();
      System.gc();
      long heap = ManagementFactory.getMemoryMXBean().getHeapMemoryUsage().getUsed();
      Files.writeString(Path.of(arguments[1]), writes + " " + millis + " " + receipts + " " + heap);
      if (Ending.valueOf(arguments[4]) == Ending.HALT) {
        Runtime.getRuntime().halt(0);
      }
    }
  }

  private static long write(Registrar registrar, Duration length, Duration retention)
      throws InterruptedException {
    String scope = UUID.randomUUID().toString();
    Semaphore room = new Semaphore(IN_FLIGHT);
    AtomicReference<String> wrong = new AtomicReference<>();
    long writes = 0;
    long end = System.nanoTime() + length.toNanos();
    while (System.nanoTime() - end < 0 && wrong.get() == null) {
      room.acquire();
      RequestKey key = RequestKey.of(scope, Long.toString(writes++), "").keptFor(retention);
      registrar
          .apply(key.once(String.class, edit -> "ok"))
          .whenComplete(
              (outcome, failure) -> {
                if (!(outcome instanceof Outcome.Applied<String>)) {
                  wrong.compareAndSet(null, String.valueOf(outcome == null ? failure : outcome));
                }
                room.release();
              });
    }
    room.acquire(IN_FLIGHT);
    if (wrong.get() != null) {
      throw new IllegalStateException("a write ended with " + wrong.get());
    }
    return writes;
  }
}
