package io.registrar.internal.registrar.expiry;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import io.registrar.fixture.junit.ThisRun;
import java.util.List;
import java.util.Random;
import java.util.function.Consumer;
import org.slf4j.LoggerFactory;

/** The histories that a test tries; {@code -Dtest.seed} and {@code -Dtest.cases} choose them. */
final class Seeds {
  private static final long FIRST = ThisRun.seed(1);

  private static final Logger LIBRARY = (Logger) LoggerFactory.getLogger("io.registrar.internal");

  private Seeds() {}

  static void forEachSeed(int usually, Consumer<Random> history) {
    long count = ThisRun.cases(usually);
    for (long seed = FIRST; seed < FIRST + count; seed++) {
      forSeed(seed, history);
    }
  }

  static void forSeed(long seed, Consumer<Random> history) {
    LIBRARY.setLevel(Level.ERROR);
    try {
      history.accept(new Random(new Random(seed).nextLong()));
    } catch (AssertionError | RuntimeException e) {
      throw new AssertionError("-Dtest.cases=1 -Dtest.seed=" + seed + ": " + e.getMessage(), e);
    } finally {
      LIBRARY.setLevel(null);
    }
  }

  static <T> T pick(Random random, List<T> choices) {
    return choices.get(random.nextInt(choices.size()));
  }
}
