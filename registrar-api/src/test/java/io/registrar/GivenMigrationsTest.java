package io.registrar;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.registrar.leader.LeaderElector;
import io.registrar.memory.SharedMemory;
import io.registrar.record.MasterInfo;
import io.registrar.record.Migration;
import io.registrar.record.RecordType;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Calls of {@code migrations} add up. */
class GivenMigrationsTest {
  private static final RecordType<String> WORDS = RecordType.json("word", String.class, it -> it);
  private static final Migration FIRST = Migration.of(1, "first");
  private static final Migration THIRD = Migration.of(3, "third");

  private final RegistrarOptions.Builder options =
      RegistrarOptions.leading(new MasterInfo("m", "", "", ""));

  private static Migration second() {
    return Migration.of(2, "second").convert(WORDS, WORDS, String::strip);
  }

  @Test
  void theyComeInAnyOrderAndEachCountsOnce() {
    options.migrations(List.of(THIRD, FIRST, THIRD)).migrations(List.of(second()));
    RegistrarOptions built = options.migrations(List.of(second())).migrations(List.of()).build();
    options.migrations(List.of(Migration.of(4, "too late")));

    assertThat(built.migrations()).containsExactly(FIRST, second(), THIRD);
  }

  @Test
  void twoOfOneNumberAreRefused() {
    options.migrations(List.of(second()));

    for (Migration other :
        List.of(
            Migration.of(2, "of another branch").convert(WORDS, WORDS, String::strip),
            Migration.of(2, "second").convert(WORDS, WORDS, String::trim),
            Migration.of(2, "second").drop(WORDS))) {
      assertThatIllegalArgumentException()
          .isThrownBy(() -> options.migrations(List.of(other)))
          .withMessageContaining("migration 2 (second) and " + other);
    }
  }

  @Test
  void aGapThatNoCallHasFilledIsRefused(@TempDir Path work) {
    var builder =
        LeaderElector.on("memory", work, new SharedMemory()::open)
            .migrations(THIRD)
            .migrations(FIRST);

    assertThatIllegalArgumentException()
        .isThrownBy(builder::start)
        .withMessageContaining("migration 3 (third) follows migration 1 (first)");
  }
}
