package io.registrar.cli.member;

import static org.assertj.core.api.Assertions.assertThat;

import io.registrar.cli.ExitStatus;
import io.registrar.cli.member.Masters.Answers;
import java.util.Locale;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Two leaders or two registries are the first thing that a check says. */
@Timeout(60)
@Tag("slow")
class SplitBrainTest {
  private static final int PROBLEM = ExitStatus.NOT_KEPT.status();

  @AutoClose private final Masters masters = new Masters();
  private final Answers first = new Answers().to("GET /status", status("leading", "a", 1));
  private final Answers second = new Answers();
  private String both = "";

  @BeforeEach
  void start() throws Exception {
    both = "--master=" + masters.start(first) + "," + masters.start(second);
  }

  @Test
  void twoLeadersEvenOnAStorageWithoutMembers() {
    second.to("GET /status", status("leading", "a", 2));
    assertThat(masters.run(new StatusVerb(), both)).isEqualTo(PROBLEM);
    assertThat(masters.printed())
        .startsWith("problem: 2 masters claim to be the leader")
        .containsSubsequence("lists only one cluster", "stop all but")
        .containsOnlyOnce("problem: ");
    assertThat(masters.run(new MemberVerb(), "list", "--check", both)).isEqualTo(PROBLEM);
    assertThat(masters.printed()).startsWith("problem: 2 masters claim to be the leader");
  }

  @Test
  void eachMastersRegistryIsShownSoThatOneCanBeChosen() {
    second.to(
        "GET /status",
        "{'state':'standby','storage':{'id':'b','version':52,'epoch':3,'records':51}}");
    assertThat(masters.run(new StatusVerb(), both)).isEqualTo(PROBLEM);
    assertThat(masters.printed())
        .containsSubsequence(
            "only one cluster", "volumes are mounted", "stop the", "delete nothing")
        .containsPattern("(?m)^  at http\\S+: registry a$")
        .containsPattern("(?m)^  at http\\S+: registry b, version 52, epoch 3, 51 records$");
  }

  @Test
  void twoLogsOfOneRegistryAreShownTooAndLeaveTheExitStatus() {
    second.to(
        "GET /status",
        "{'state':'standby','warnings':['member 1 runs with another log'],"
            + "'storage':{'id':'a','version':52,'epoch':3,'records':51}}");
    assertThat(masters.run(new StatusVerb(), both)).isZero();
    assertThat(masters.printed()).contains(": registry a, version 52, epoch 3, 51 records");
    second.to("GET /status", "{'state':'standby','warnings':['member 1 runs with another log']}");
    assertThat(masters.run(new StatusVerb(), both)).isZero();
    assertThat(masters.printed()).contains(": it names no registry now, but may have records");
  }

  @Test
  void twoRegistriesAsJson() {
    second.to("GET /status", status("standby", "b", 2));
    String said = "{\"toLookAfter\":[\"the masters hold 2 different registries: a at http";
    assertThat(masters.run(new StatusVerb(), "--output=json", both)).isEqualTo(PROBLEM);
    assertThat(masters.printed()).startsWith(said);
    assertThat(masters.run(new MemberVerb(), "list", "--check", "--output=json", both))
        .isEqualTo(PROBLEM);
    assertThat(masters.printed()).startsWith(said);
  }

  @Test
  void oneLeaderAtTwoAddressesOrAMasterThatTellsNoIdIsNoSplit() {
    second.to("GET /status", status("leading", "a", 1));
    assertThat(masters.run(new StatusVerb(), both)).isZero();
    second.to("GET /status", "{'state':'standby','storage':{'registry':'x'}}");
    assertThat(masters.run(new StatusVerb(), both)).isZero();
  }

  @Test
  void aFailoverBetweenTwoAnswersIsNoSplit() {
    second.to("GET /status", status("leading", "a", 2));
    first.afterwards("GET /status", status("standby", "a", 3));
    assertThat(masters.run(new StatusVerb(), both)).as(masters.printed()).isZero();
  }

  private static String status(String state, String id, int second) {
    return String.format(
        Locale.ROOT,
        "{'state':'%s','since':'2026-12-01T10:00:0%dZ','storage':{'registry':'x','id':'%s'}}",
        state,
        second,
        id);
  }
}
