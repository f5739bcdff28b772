package io.registrar.cli.member;

import static org.assertj.core.api.Assertions.assertThat;

import io.registrar.cli.ExitStatus;
import io.registrar.cli.member.Masters.Answers;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** What stops a rollout, and what does not. */
@Timeout(60)
class RolloutGateTest {
  private static final int STOP = ExitStatus.NOT_KEPT.status();
  private static final String STATUS = "GET /status";
  private static final String LEADS = "{'id':'a','state':'leading','inOrder':true}";
  private static final String STANDS_BY = "{'id':'b','state':'standby','inOrder':true}";
  private static final String UNFIT = "'state':'standby','inOrder':false,'trouble':'job/1 is bad'}";

  @AutoClose private final Masters masters = new Masters();
  private final Answers first = new Answers().to(STATUS, LEADS);
  private final Answers second = new Answers().to(STATUS, STANDS_BY);
  private String one = "";
  private String two = "";

  @BeforeEach
  void start() throws Exception {
    one = masters.start(first);
    two = masters.start(second);
  }

  private int gate(int expected, String more) {
    String both = "--master=" + one + "," + two;
    return masters.run(new StatusVerb(), both, "--expect=" + expected, more);
  }

  private int gate(int expected) {
    return gate(expected, "--seconds=0");
  }

  @Test
  void passesWithTheExpectedNumberAndNotWithFewer() {
    assertThat(gate(2)).isZero();
    assertThat(masters.printed()).contains("masters in order: 2").doesNotContain("note: ");
    assertThat(gate(3, "--output=json")).isEqualTo(STOP);
    assertThat(masters.printed())
        .contains("\"mastersInOrder\":2", "\"knowsAllMasters\":false", "list every master");
  }

  @Test
  void withoutANumberItSaysWhatItCannotKnow() {
    assertThat(masters.run(new StatusVerb(), "--master=" + one)).isZero();
    assertThat(masters.printed()).contains("a missing standby goes unnoticed");
  }

  @Test
  void aMasterThatIsOutOfOrderStopsItEvenBeyondTheNumber() {
    second.to(STATUS, "{'id':'b'," + UNFIT);
    assertThat(gate(1)).isEqualTo(STOP);
    assertThat(masters.printed()).containsOnlyOnce("job/1 is bad");
    second.to(STATUS, "{'state':'starting'}");
    assertThat(gate(1)).isEqualTo(STOP);
  }

  @Test
  void oneMasterAtTwoAddressesCountsOnce() {
    first.to(STATUS, LEADS.replace("{", "{'address':'" + one + "',"));
    second.to(STATUS, LEADS.replace("{", "{'address':'" + two + "',"));
    assertThat(gate(2)).isEqualTo(STOP);
    assertThat(masters.printed()).contains("several addresses lead to one master");
    assertThat(gate(1)).isZero();
  }

  @Test
  void nobodyOrTwoLead() {
    first.to(STATUS, LEADS.replace("leading", "standby"));
    assertThat(gate(2)).isEqualTo(STOP);
    first.to(STATUS, LEADS);
    second.to(STATUS, STANDS_BY.replace("standby", "leading"));
    assertThat(gate(2)).isEqualTo(STOP);
  }

  @Test
  void aMemberThatTheLeaderFindsBehindDoesNotCount() {
    first.to(STATUS, LEADS.replace("}", "," + members("voter", "behind") + "}"));
    assertThat(gate(2)).isEqualTo(STOP);
    first.to(STATUS, LEADS.replace("}", "," + members("voter", "healthy") + "}"));
    assertThat(gate(2)).isZero();
  }

  @Test
  void aFullDiskIsListedButDoesNotStopIt() {
    String disk = ",'disks':{'work_dir':{'totalBytes':100,'freeBytes':1}}}";
    first.to(STATUS, LEADS.replace("}", disk));
    assertThat(gate(2)).isZero();
    assertThat(masters.printed()).contains("only 1 % free");
  }

  @Test
  @Tag("slow")
  void waitsUntilItPassesOrTheTimeIsUp() {
    first.to(STATUS, "{'error':'not yet'}").afterwards(STATUS, LEADS);
    second.to(STATUS, "{'error':'not yet'}").afterwards(STATUS, STANDS_BY);
    assertThat(gate(2, "--seconds=50")).isZero();
    assertThat(masters.printed()).contains("waiting: not yet");
    assertThat(gate(3, "--seconds=2")).isEqualTo(STOP);
    assertThat(masters.printed()).containsOnlyOnce("waiting: masters in order: 2, expected: 3");
  }

  @Test
  void refusesNumbersThatMeanNothing() {
    assertThat(gate(0)).isEqualTo(ExitStatus.USAGE.status());
    assertThat(gate(1, "--seconds=-1")).isEqualTo(ExitStatus.USAGE.status());
    assertThat(masters.run(new StatusVerb(), "--master=" + one, "--seconds=5"))
        .isEqualTo(ExitStatus.USAGE.status());
    assertThat(masters.asked).isEmpty();
  }

  @Test
  void theMemberCheckHearsAVoterThatIsOutOfOrderButNoLearner() {
    second.to(STATUS, "{'id':'b'," + UNFIT);
    assertThat(checkMembers("voter")).isEqualTo(STOP);
    assertThat(masters.printed()).contains("job/1 is bad");
    assertThat(checkMembers("learner")).isZero();
  }

  private int checkMembers(String role) {
    first.to(STATUS, LEADS.replace("}", "," + members(role, "healthy") + "}"));
    first.to("GET /members", "{" + members(role, "healthy") + "}");
    return masters.run(new MemberVerb(), "list", "--check", "--master=" + one);
  }

  private String members(String role, String state) {
    return "'members':[{'id':1,'role':'coordinator','state':'healthy'},"
        + ("{'id':2,'role':'" + role + "','state':'" + state + "','master':'" + two + "'}]");
  }
}
