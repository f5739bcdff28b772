package io.registrar.cli.member;

import static org.assertj.core.api.Assertions.assertThat;

import io.registrar.cli.ExitStatus;
import io.registrar.cli.member.Masters.Answers;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** What an operator tells a master that runs: to hand over, and how much to log. */
@Timeout(60)
class LeaderVerbTest {
  @AutoClose private final Masters masters = new Masters();

  @Test
  void itWaitsUntilAnotherLeads() throws Exception {
    Answers answers =
        new Answers()
            .to("POST /leader/transfer?to=http%3A%2F%2Fm2", "{'from':'http://m1','to':'http://m2'}")
            .to("GET /status", "{'leader':'http://m2'}");
    String master = masters.start(answers);
    assertThat(masters.run(new LeaderVerb(), "transfer", "http://m2", "--master=" + master))
        .isEqualTo(ExitStatus.OK.status());
    assertThat(masters.printed()).contains("http://m2 is now the leader");
    answers.to("GET /status", "{'leader':'http://m3'}");
    assertThat(masters.run(new LeaderVerb(), "transfer", "http://m2", "--master=" + master))
        .isEqualTo(ExitStatus.NOT_KEPT.status());
    assertThat(masters.printed())
        .contains("http://m3 is now the leader", "elected instead of http://m2");
    answers
        .to("GET /status", "{'leader':'http://m1'}")
        .to("POST /leader/transfer", "{'from':'http://m1'}");
    assertThat(masters.run(new LeaderVerb(), "transfer", "--seconds=1", "--master=" + master))
        .isEqualTo(ExitStatus.CANNOT_RUN.status());
    assertThat(masters.printed()).contains("no other master took over within 1 seconds");
  }

  @Test
  void refusalShowsTheMastersMessage() throws Exception {
    String master =
        masters.start(
            new Answers().to("POST /leader/transfer", "{'error':'nobody else is there'}"));
    assertThat(masters.run(new LeaderVerb(), "transfer", "--master=" + master))
        .isEqualTo(ExitStatus.CANNOT_RUN.status());
    assertThat(masters.printed()).contains("nobody else is there");
    assertThat(masters.run(new LeaderVerb(), "transfer", "--seconds=0"))
        .isEqualTo(ExitStatus.USAGE.status());
  }

  @Test
  void thePathOfAProxyIsKeptAndNamedInErrors() throws Exception {
    String proxy =
        masters.start(
            new Answers()
                .to("GET /a/logging", "{'level':'info'}")
                .to("GET /b/logging", "{'error':'Not Found'}"));
    assertThat(masters.run(new LoggingVerb(), "--master=" + proxy + "/a/")).isZero();
    assertThat(masters.run(new LoggingVerb(), "--master=" + proxy + "/b")).isNotZero();
    assertThat(masters.printed()).contains("Not Found", proxy + "/b/logging");
    assertThat(masters.asked).containsExactly("GET /a/logging", "GET /b/logging");
  }

  @Test
  void showsAndChangesLogLevels() throws Exception {
    String now = "{'level':'info','loggers':{'io.registrar.log':'debug'}}";
    String master = masters.start(new Answers().to("GET /logging", now).to("PUT /logging", now));
    assertThat(masters.run(new LoggingVerb(), "--master=" + master)).isZero();
    assertThat(masters.printed()).contains("info", "io.registrar.log debug");
    String[] change = {"debug", "--logger=io.registrar.log", "--master=" + master};
    assertThat(masters.run(new LoggingVerb(), change)).isZero();
    assertThat(masters.asked)
        .containsExactly(
            "GET /logging", "PUT /logging{\"level\":\"debug\",\"logger\":\"io.registrar.log\"}");
  }
}
