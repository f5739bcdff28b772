package io.registrar.log.registry;

import static org.assertj.core.api.Assertions.assertThat;

import io.registrar.Registrar;
import io.registrar.RequestKey;
import io.registrar.leader.LeaderElector;
import io.registrar.tck.fault.ChildJvm;
import io.registrar.tck.fault.Deadline;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Measures in a JVM of its own, so that no other test and no choice of collector has a say. */
@Tag("slow")
class ReceiptHeapTest {
  /** Enough to fill the log's buffers, whose size does not depend on the number of records. */
  private static final int FEW = 40_000;

  private static final int MANY = 100_000;
  private static final int AT_ONCE = 500;
  private static final Duration PATIENCE = Duration.ofMinutes(3);

  @Test
  void aReceiptTakesUnder650BytesOnALeaderAndOnItsSuccessor(@TempDir Path work) throws Exception {
    Path figures = work.resolve("figures");
    List<String> exact =
        List.of("-Xmx256m", "-XX:+UseSerialGC", "-XX:MarkSweepDeadRatio=0", "-XX:-UseTLAB");
    List<String> paths = List.of(work.resolve("master").toString(), figures.toString());
    try (ChildJvm child = ChildJvm.start(ReceiptHeapTest.class, PATIENCE, exact, paths)) {
      assertThat(child.awaitExit()).as(child::errorText).isZero();
    }
    assertThat(Files.readAllLines(figures))
        .map(Long::valueOf)
        .hasSize(2)
        .allSatisfy(bytes -> assertThat(bytes).isBetween(200L, 649L));
  }

  public static void main(String[] arguments) throws Exception {
    Path work = Path.of(arguments[0]);
    List<Long> first = heapsOfFirstTerm(work);
    try (LeaderElector master = start(work)) {
      Stream<String> figures =
          Stream.of(first.get(1), heap(master, MANY))
              .map(heap -> Long.toString((heap - first.get(0)) / (MANY - FEW)));
      Files.write(Path.of(arguments[1]), figures.toList());
    }
  }

  /** A method of its own, so that no local variable keeps the first master's records alive. */
  private static List<Long> heapsOfFirstTerm(Path work) throws Exception {
    try (LeaderElector master = start(work)) {
      return List.of(heapAfterWriting(master, 0, FEW), heapAfterWriting(master, FEW, MANY));
    }
  }

  private static long heapAfterWriting(LeaderElector master, int from, int to) throws Exception {
    for (int next = from; next < to; next += AT_ONCE) {
      write(master.registrar().orElseThrow(), next);
    }
    return heap(master, to);
  }

  private static LeaderElector start(Path work) throws Exception {
    LeaderElector master = LeaderElector.on("replicated_log", work, Map.of()).start();
    Deadline.after(PATIENCE).await("it leads", () -> master.registrar().isPresent());
    return master;
  }

  private static void write(Registrar registrar, int from) {
    IntStream.range(from, from + AT_ONCE)
        .mapToObj(i -> RequestKey.of("", "key " + i, "").once(String.class, edit -> "ok"))
        .map(registrar::apply)
        .toList()
        .forEach(CompletableFuture::join);
  }

  /** Once the latest receipt has expired, all earlier ones have their place in expiry's queue. */
  private static long heap(LeaderElector master, int receipts) throws Exception {
    Registrar registrar = master.registrar().orElseThrow();
    RequestKey brief = RequestKey.of("", "brief", "").keptFor(Duration.ofSeconds(1));
    registrar.applyAndWait(brief.once(String.class, edit -> "ok")).result();
    Deadline.after(PATIENCE)
        .await(
            "the brief receipt has gone",
            () -> registrar.registry().records().count("registrar-receipt") == receipts);
    System.gc();
    return ManagementFactory.getMemoryMXBean().getHeapMemoryUsage().getUsed();
  }
}
