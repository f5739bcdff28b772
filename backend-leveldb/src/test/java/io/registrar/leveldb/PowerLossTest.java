package io.registrar.leveldb;

import static org.assertj.core.api.Assertions.assertThat;

import io.registrar.fixture.junit.ThisRun;
import io.registrar.tck.fault.ChildJvm;
import io.registrar.tck.fault.PowerLoss;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Rule 2.2: nothing acknowledged is lost with the power. More of it than the kit's own rule makes:
 * values of every size, so that tables are written too. {@code -Dtest.cases=20} makes 200 images.
 */
@Timeout(600)
@Tag("slow")
class PowerLossTest {
  private static final int IMAGES_A_ROUND = 10;

  @TempDir Path directory;

  @Test
  void noImageThatAPowerLossLeavesLacksAnAcknowledgedCommit() throws Exception {
    int rounds = ThisRun.cases(2);
    long seed = ThisRun.seed(1);
    int torn = 0;
    for (int round = 0; round < rounds; round++) {
      Random random = new Random(seed + round);
      Path work = Files.createDirectories(directory.resolve("work" + round)).toRealPath();
      PowerLoss loss = PowerLoss.of(work, directory.resolve("shadow" + round));
      // Values that stay in one page, and such that fill logs, so that tables are written too.
      int padding = round % 2 == 0 ? random.nextInt(600) : 10_000 + random.nextInt(20_000);
      int acknowledged;
      try (ChildJvm child =
          ChildPrograms.startBy(loss.launcher(), "write", work, "0", Integer.toString(padding))) {
        acknowledged = killAfter(child, random.nextInt(round % 4 == 0 ? 5 : 900));
      }
      for (int image = 0; image < IMAGES_A_ROUND; image++) {
        Path made = directory.resolve("image");
        loss.leave(made, image, random);
        String which =
            String.format(
                Locale.ROOT,
                "seed %d, round %d, image %d, %d acknowledged, padding %d",
                seed,
                round,
                image,
                acknowledged + 1,
                padding);
        if (requireWhole(made, acknowledged, padding, which)) {
          torn++;
        }
      }
    }
    System.out.printf(
        "power loss: %d images, %d of them without the commit in flight%n",
        rounds * IMAGES_A_ROUND, torn);
  }

  /** Kills it once this number is acknowledged; answers the last number that was. */
  private static int killAfter(ChildJvm child, int number) throws InterruptedException {
    child.await("acknowledged " + number);
    child.kill();
    return number
        + (int) child.drain().stream().filter(it -> it.startsWith("acknowledged")).count();
  }

  /** Answers whether it holds exactly what was acknowledged. */
  private static boolean requireWhole(Path image, int acknowledged, int padding, String which) {
    Map<String, String> found;
    try {
      found = TestStores.contents(image);
    } catch (io.registrar.spi.StorageException e) {
      throw new AssertionError(which + " is refused", e);
    }
    for (int number = 0; number < found.size(); number++) {
      assertThat(found)
          .describedAs(which)
          .containsEntry("n" + number, ChildPrograms.value(number, padding));
    }
    assertThat(found.size()).describedAs(which).isBetween(acknowledged + 1, acknowledged + 2);
    return found.size() == acknowledged + 1;
  }
}
