package io.registrar.log.registry;

import static org.assertj.core.api.Assertions.assertThat;

import io.registrar.fixture.junit.Search;
import io.registrar.fixture.junit.ThisRun;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * A running member keeps its vote when it meets damage. While a master leads a majority, writes go
 * on, and a checkpoint removes that damage.
 */
@Tag("slow")
class RottingMastersTest {
  @TempDir private Path root;

  static LongStream seeds() {
    return LongStream.range(0, ThisRun.cases(4, 60)).map(i -> ThisRun.seed(1) + i);
  }

  @Search
  @ParameterizedTest(name = "seed {0}")
  @MethodSource("seeds")
  void oneToThreeFaultsStopNoWrites(long seed) {
    RandomGenerator random = new SplittableRandom(seed);
    try (RottingMasters masters = new RottingMasters(root, 3)) {
      masters.startAll();
      IntStream.range(0, 20).forEach(i -> masters.put("kept" + i));
      int laggard = masters.leader() % 3 + 1;
      if (random.nextBoolean()) {
        masters.stop(laggard);
      }
      List<Path> spoiled = new ArrayList<>();
      try (Writers writers = new Writers(masters, random.nextInt(3))) {
        for (int faults = 1 + random.nextInt(3); faults > 0; faults--) {
          IntStream.range(0, random.nextInt(25)).forEach(any -> masters.putLarge());
          if (random.nextBoolean()) {
            makeCheckpointDue(masters);
          }
          masters.start(laggard); // it catches up while the first fault strikes
          int member = random.nextBoolean() ? masters.leader() : 1 + random.nextInt(3);
          Rot rot = Rot.values()[random.nextInt(Rot.values().length)];
          spoiled.add(strike(masters, member, rot, random.nextLong()));
          System.out.println("seed " + seed + ": " + rot + " " + spoiled);
        }
        for (int i = 0; !isRemoved(spoiled) || !masters.areInOrder(); i++) {
          assertThat(i).as("large writes until %s are removed", spoiled).isLessThan(400);
          masters.putLarge();
          awaitCheckpointIfOverdue(masters);
        }
      }
      masters.requireWhole();
    }
  }

  /** The copy and the log have the same version only for an instant at a time. */
  @Test
  void aLeaderMendsItselfUnderThousandsOfCommitsASecond() {
    try (RottingMasters masters = new RottingMasters(root, 1)) {
      masters.startAll();
      IntStream.range(0, 20).forEach(i -> masters.put("kept" + i));
      Path segment = strike(masters, 1, Rot.CHANGED_BYTE, 1);
      try (Writers writers = new Writers(masters, 8)) {
        masters.await("they are busy", () -> writers.writes.get() > 5_000);
        makeCheckpointDue(masters);
        masters.await("it is mended", () -> !Files.exists(segment));
        assertThat(masters.gauge(1, "log_damages")).isOne();
      }
      masters.requireWhole();
    }
  }

  private static Path strike(RottingMasters masters, int member, Rot rot, long seed) {
    RandomGenerator random = new SplittableRandom(seed);
    List<Path> struck = new ArrayList<>();
    masters.await("it has opened its log", () -> masters.gauge(member, "log_recovered") == 1);
    masters.await(
        "it has a segment with a value",
        () -> {
          rot.strike(masters.segments(member), random)
              .ifPresentOrElse(struck::add, () -> masters.put("more"));
          return !struck.isEmpty();
        });
    return struck.get(0);
  }

  private static void makeCheckpointDue(RottingMasters masters) {
    for (int i = 0; i < 10 && tail(masters) <= 8 << 20; i++) {
      masters.putLarge();
    }
  }

  /** Otherwise the test's writes could run out during the pause after a failed attempt. */
  private static void awaitCheckpointIfOverdue(RottingMasters masters) {
    masters.await("the log shrinks", () -> tail(masters) < 32 << 20);
  }

  private static long tail(RottingMasters masters) {
    return masters.gauge(masters.leader(), "log_tail_bytes");
  }

  /** Whether only later segments are left. */
  private static boolean isRemoved(List<Path> spoiled) {
    return spoiled.stream()
        .allMatch(
            segment -> {
              String name = segment.getFileName().toString();
              String[] left = segment.getParent().toFile().list();
              return left.length > 0
                  && List.of(left).stream().allMatch(it -> it.compareTo(name) > 0);
            });
  }

  /** Threads that write small records without a pause. */
  private static final class Writers implements AutoCloseable {
    final AtomicLong writes = new AtomicLong();
    private final AtomicBoolean over = new AtomicBoolean();
    private final List<CompletableFuture<Void>> all = new ArrayList<>();

    Writers(RottingMasters masters, int count) {
      for (int i = 0; i < count; i++) {
        String name = "writer" + i;
        Runnable loop =
            () -> {
              while (!over.get()) {
                masters.put(name + "-" + writes.incrementAndGet() % 500);
              }
            };
        all.add(CompletableFuture.runAsync(loop, task -> new Thread(task, name).start()));
      }
    }

    @Override
    public void close() {
      over.set(true);
      all.forEach(CompletableFuture::join);
    }
  }
}
