package io.registrar.tck;

import static org.assertj.core.api.Assertions.assertThat;

import io.registrar.tck.plain.FollowedPlainStorage;
import io.registrar.tck.plain.MergingPlainStorage;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The change feed rules accept a correct storage. {@link KillMatrix} lists the broken ones. */
@Tag("release")
class ChangeRulesTest {
  @ParameterizedTest
  @ValueSource(strings = {"9.1", "9.2", "5.4", "6.1"})
  void correctChangeFeedIsAccepted(String rule) {
    assertThat(
            BrokenStoragesTest.run(
                BrokenStoragesTest.KitOfTheBroken.class, FollowedPlainStorage.class, rule))
        .isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"9.3", "9.4", "9.5"})
  void correctMergedChangesAreAccepted(String rule) {
    assertThat(
            BrokenStoragesTest.run(
                BrokenStoragesTest.KitOfTheBroken.class, MergingPlainStorage.class, rule))
        .isEmpty();
  }
}
