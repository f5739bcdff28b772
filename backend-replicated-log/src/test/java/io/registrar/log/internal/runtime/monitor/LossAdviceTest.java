package io.registrar.log.internal.runtime.monitor;

import static org.assertj.core.api.Assertions.assertThat;

import io.registrar.log.internal.consensus.step.VoterDisks.Finding;
import io.registrar.log.internal.consensus.step.VoterDisks.Loss;
import io.registrar.log.paxos.MemberId;
import java.util.List;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The order of the ways out, and the section that the advice names. */
class LossAdviceTest {
  private static final List<MemberId> ONE = List.of(new MemberId(1));
  private static final List<MemberId> TWO = List.of(new MemberId(1), new MemberId(2));

  @ParameterizedTest
  @EnumSource(Finding.class)
  void theMountsComeBeforeAnyStepThatGivesADiskUp(Finding finding) {
    String advice = advice(new Loss(finding, TWO, ONE, ONE));
    assertThat(advice).containsOnlyOnce("First check that each volume is mounted");
    assertThat(advice.substring(0, advice.indexOf("mistyped work directory")))
        .doesNotContain("disasters.md", "backup", "gone for good");
  }

  @Test
  void withoutAnyVoterItNamesTheSectionThatKeepsALearnersRecords() {
    assertThat(advice(new Loss(Finding.MAJORITY_LOST, ONE, ONE, List.of())))
        .contains("learner", "Every voter is lost")
        .doesNotContain("A lost majority");
    assertThat(advice(new Loss(Finding.MAJORITY_LOST, TWO, ONE, List.of())))
        .contains("A lost majority", "may have led");
  }

  private static String advice(Loss loss) {
    return LossAdvice.of(loss, UnaryOperator.identity());
  }
}
