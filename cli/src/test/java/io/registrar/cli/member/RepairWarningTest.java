package io.registrar.cli.member;

import static org.assertj.core.api.Assertions.assertThat;

import io.registrar.cli.member.Masters.Answers;
import io.registrar.cli.repair.TakeBackVerb;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A master's warning about a repair reaches the operator. */
class RepairWarningTest {
  @AutoClose private final Masters masters = new Masters();

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void itIsPrintedAsText(boolean changes) throws Exception {
    String master =
        masters.start(
            new Answers()
                .to(
                    "POST /record/take-back?kind=job&id=j",
                    "{'changes':" + changes + ",'warning':'it expires\\u001b[2J'}"));
    assertThat(masters.run(new TakeBackVerb(), "job", "j", "--master=" + master)).isZero();
    assertThat(masters.printed()).contains("warning: it expires\\u001b[2J");
  }
}
