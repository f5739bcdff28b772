package io.registrar.server.fleet;

import static org.assertj.core.api.Assertions.assertThat;

import io.registrar.server.fleet.AgentClient.Answer;
import io.registrar.server.fleet.AgentStatus.Presence;
import io.registrar.server.fleet.Expectation.Verdict;
import org.junit.jupiter.api.Test;

class ExpectationTest {
  private static final AgentStatus ABSENT = new AgentStatus(Presence.ABSENT, 0);
  private static final AgentStatus THERE = new AgentStatus(Presence.REGISTERED, 0);
  private static final AgentStatus LOST = new AgentStatus(Presence.UNREACHABLE, 0);

  @Test
  void anAgentThatWasAcknowledgedMustNotBeNewToTheMaster() {
    assertThat(certainly(THERE, THERE, 200)).isEqualTo(Verdict.DONE);
    assertThat(certainly(THERE, THERE, 201)).isEqualTo(Verdict.VIOLATION);
    assertThat(certainly(LOST, THERE, 201)).isEqualTo(Verdict.VIOLATION);
  }

  @Test
  void anAgentThatIsNewMustNotBeKnownToTheMaster() {
    assertThat(certainly(ABSENT, THERE, 201)).isEqualTo(Verdict.DONE);
    assertThat(certainly(ABSENT, THERE, 200)).isEqualTo(Verdict.VIOLATION);
  }

  @Test
  void aRepeatedRequestMayFindItsOwnWorkDone() {
    assertThat(repeated(THERE, 200)).isEqualTo(Verdict.DONE);
    assertThat(repeated(THERE, 201)).isEqualTo(Verdict.DONE);
    assertThat(repeated(ABSENT, 404)).isEqualTo(Verdict.DONE);
    assertThat(repeated(LOST, 409)).isEqualTo(Verdict.DONE);
  }

  @Test
  void agentBeingRemovedMustExist() {
    assertThat(certainly(THERE, ABSENT, 200)).isEqualTo(Verdict.DONE);
    assertThat(certainly(THERE, ABSENT, 404)).isEqualTo(Verdict.VIOLATION);
    assertThat(certainly(THERE, LOST, 409)).isEqualTo(Verdict.VIOLATION);
  }

  @Test
  void onlyAnAnswerThatSaysSoMeansNoEffect() {
    assertThat(certainly(ABSENT, THERE, 503)).isEqualTo(Verdict.NO_EFFECT);
    assertThat(certainly(ABSENT, THERE, 307)).isEqualTo(Verdict.NO_EFFECT);
    assertThat(certainly(ABSENT, THERE, 500)).isEqualTo(Verdict.UNKNOWN);
    Expectation any = new Expectation(true, ABSENT, THERE);
    assertThat(any.judge(new Answer.NeverSent())).isEqualTo(Verdict.NO_EFFECT);
    assertThat(any.judge(new Answer.Missing("reset"))).isEqualTo(Verdict.UNKNOWN);
  }

  private static Verdict certainly(AgentStatus before, AgentStatus target, int code) {
    return new Expectation(true, before, target).judge(new Answer.Status(code, ""));
  }

  private static Verdict repeated(AgentStatus target, int code) {
    return new Expectation(false, ABSENT, target).judge(new Answer.Status(code, ""));
  }
}
