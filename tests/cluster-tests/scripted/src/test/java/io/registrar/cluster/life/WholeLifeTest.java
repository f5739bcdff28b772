package io.registrar.cluster.life;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import io.registrar.fixture.junit.ThisRun;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.EnumMap;
import java.util.Map;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;

/**
 * Registries live through deployments, migrations, repairs, repeated requests, expiry, backups,
 * restores, moves and kills, each beside a {@link Model}. No program may read a value in a form for
 * which it was not written. The model also says when a refusal is due, so none comes for free.
 */
@Tag("slow")
class WholeLifeTest {
  private static final int LIVES = 12;
  private static final int STEPS = 100;

  private final Map<Reached, Integer> counts = new EnumMap<>(Reached.class);
  @TempDir private Path home;

  @TestFactory
  Stream<DynamicTest> everyReadIsTheModelsAndEveryReportIsTrue() {
    long first = ThisRun.seed(1);
    int cases = ThisRun.cases(LIVES);
    Stream<DynamicTest> lives =
        LongStream.range(first, first + cases)
            .mapToObj(seed -> dynamicTest("seed " + seed, () -> live(seed)));
    DynamicTest thorough =
        dynamicTest(
            "the lives have met every case",
            () -> assertThat(counts).containsKeys(Reached.values()));
    return first == 1 && cases >= LIVES ? Stream.concat(lives, Stream.of(thorough)) : lives;
  }

  private void live(long seed) throws IOException {
    World world = new World(seed, Files.createDirectory(home.resolve("life-" + seed)), counts);
    try (world) {
      new Life(world).live(STEPS);
    } catch (Exception | AssertionError e) {
      throw new AssertionError(
          "-Dtest.seed=%s -Dtest.cases=1 fails: %s%nThe steps, latest first:%n%s"
              .formatted(seed, e, world.lastSteps()),
          e);
    }
  }
}
