package io.registrar.log;

import static org.assertj.core.api.Assertions.assertThat;

import io.registrar.log.internal.consensus.step.RequestResult;
import io.registrar.log.internal.consensus.step.RequestResult.Reason;
import java.util.Set;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class AppendResultsTest {
  private static final Set<Reason> FOR_GOOD =
      Set.of(Reason.FENCED, Reason.STALE_VERSION, Reason.NO_EFFECT);

  @ParameterizedTest
  @EnumSource
  void aWriterIsToldToTryAgainOnlyIfThatCanSucceed(Reason reason) {
    assertThat(ReplicatedLog.refused(new RequestResult.Refused(reason), "an append"))
        .isInstanceOf(
            FOR_GOOD.contains(reason) ? WriterLostException.class : LogUnavailableException.class);
  }
}
