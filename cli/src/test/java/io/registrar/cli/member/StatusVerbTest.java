package io.registrar.cli.member;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.registrar.cli.ExitStatus;
import io.registrar.cli.member.Masters.Answers;
import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** One look at a cluster, from a master that knows the others. */
@Timeout(60)
class StatusVerbTest {
  private static final String NOW = "'inOrder':true,'since':'2026-12-01T10:00:00.5Z','time':'%s'";

  @AutoClose private final Masters masters = new Masters();
  private final Answers leader = new Answers();
  private final Answers standby = new Answers();

  @Test
  void allMastersAreDiscoveredFromAnyOne() throws Exception {
    String first = masters.start(leader);
    String second = masters.start(standby);
    leader.to("GET /status", leading(first, second, "healthy", 88, 50, Duration.ZERO));
    standby.to("GET /status", standingBy(first, second, Instant.now()));
    assertThat(masters.run(new StatusVerb(), "--master=" + second))
        .as(masters.printed())
        .isEqualTo(ExitStatus.OK.status());
    assertThat(masters.printed())
        .containsPattern(
            "(?m)^"
                + first
                + " +leading +2026-12-01T10:00:00Z +1.2 +7.0 +50 % +[+-]0.\\ds +8[78] d")
        .containsPattern("(?m)^" + second + " +standby ")
        .containsPattern("(?m)^2 +voter +h2:2 +9 +0 +0.1s ago +healthy +" + second)
        .contains("replicated_log, version 8, epoch 2, 7 records")
        .containsPattern("last backup: \\d{4}-\\S+Z, version 8")
        .doesNotContain("problem: ", "note: without");
    assertThat(masters.asked).as("each once").hasSize(2);
  }

  @ParameterizedTest
  @CsvSource({"'', unknown", "\'\'\'version\'\':1', none yet"})
  void theLastBackupIsUnknownWithoutTheRecords(String storage, String said) throws Exception {
    String self = masters.start(standby);
    standby.to(
        "GET /status",
        "{'state':'standby','storage':{" + storage + "},'backup':{'intervalSeconds':60}}");
    masters.run(new StatusVerb(), "--master=" + self);
    assertThat(masters.printed()).contains("last backup: " + said);
  }

  @Test
  void withoutALeaderTheLastBackupIsTakenFromAMasterThatHasTheRecords() throws Exception {
    String without = masters.start(leader);
    String with = masters.start(standby);
    leader.to("GET /status", "{'state':'standby','storage':{}}");
    standby.to(
        "GET /status",
        "{'state':'standby','storage':{'version':9},'backup':{'at':'2026-12-01T10:00:00Z'}}");
    masters.run(new StatusVerb(), "--master=" + without + "," + with);
    assertThat(masters.printed()).contains("last backup: 2026-12-01T10:00:00Z");
  }

  @ParameterizedTest
  @CsvSource({"voter, true", "voter learner, true", "learner, false", "voter voter, false"})
  void twoVotersGetANoteThatLeavesTheExitStatus(String others, boolean noted) throws Exception {
    String self = masters.start(leader);
    StringBuilder members = new StringBuilder("{'role':'coordinator','master':'" + self + "'}");
    for (String role : others.split(" ", -1)) {
      members.append(",{'role':'").append(role).append("','master':'").append(self).append("'}");
    }
    leader.to("GET /status", "{'state':'leading','inOrder':true,'members':[" + members + "]}");
    assertThat(masters.run(new StatusVerb(), "--master=" + self)).as(masters.printed()).isZero();
    assertThat(masters.printed().contains("note: two voters bear no failure")).isEqualTo(noted);
  }

  @Test
  void aStoragesWarningIsShownOnceAndLeavesTheExitStatus() throws Exception {
    String first = masters.start(leader);
    String second = masters.start(standby);
    String warned = "'warnings':['db2 is writable'],'disks'";
    leader.to(
        "GET /status",
        leading(first, second, "healthy", 88, 50, Duration.ZERO).replace("'disks'", warned));
    standby.to("GET /status", standingBy(first, second, Instant.now()).replace("'disks'", warned));
    assertThat(masters.run(new StatusVerb(), "--master=" + first))
        .isEqualTo(ExitStatus.OK.status());
    assertThat(masters.printed()).containsOnlyOnce("warning: db2 is writable");
  }

  @Test
  void itWarnsIfNoStandbyCouldLeadAndTheGateCountsThemAll() throws Exception {
    String first = masters.start(leader);
    String second = masters.start(standby);
    leader.to("GET /status", leading(first, second, "healthy", 88, 50, Duration.ZERO));
    standby.to(
        "GET /status",
        standingBy(first, second, Instant.now())
            .replace("'inOrder'", "'id':'b','neverLeads':true,'inOrder'"));

    assertThat(masters.run(new StatusVerb(), "--expect=2", "--master=" + first)).isZero();
    assertThat(masters.printed())
        .contains("warning: no standby could lead; these are set never to: " + second);

    standby.to(
        "GET /status",
        standingBy(first, second, Instant.now())
            .replace("'inOrder'", "'id':'b','neverLeads':true,'trouble':'cut off','inOrder'"));
    assertThat(masters.run(new StatusVerb(), "--expect=2", "--master=" + first)).isNotZero();
    assertThat(masters.printed()).contains(second + " is not in order: cut off");
  }

  @Test
  void overdueRecordsAreShownAsTextAndLeaveTheExitStatus() throws Exception {
    String first = masters.start(leader);
    String second = masters.start(standby);
    String overdue =
        "'id':'a','overdue':[{'kind':'job','records':12,'longestSeconds':7300,'explanation':'why\\u001b[2J'}],'disks'";
    leader.to(
        "GET /status",
        leading(first, second, "healthy", 88, 50, Duration.ZERO).replace("'disks'", overdue));
    standby.to("GET /status", standingBy(first, second, Instant.now()));
    assertThat(masters.run(new StatusVerb(), "--master=" + first)).isZero();
    assertThat(masters.printed())
        .contains("overdue: 12 records of the kind job, by up to 2 h: why\\u001b[2J");
    assertThat(masters.run(new StatusVerb(), "--expect=2", "--master=" + first)).isZero();
  }

  @Test
  void problemsAreListedAndSetTheExitStatus() throws Exception {
    String first = masters.start(leader);
    String second = masters.start(standby);
    String gone = "http://127.0.0.1:1";
    leader.to("GET /status", leading(first, gone, "silent", 3, 5, Duration.ofHours(3)));
    standby.to("GET /status", standingBy(first, second, Instant.now().minusSeconds(90)));
    int status = masters.run(new StatusVerb(), "--output=json", "--master=" + first + "," + second);
    assertThat(status).isEqualTo(ExitStatus.NOT_KEPT.status());
    JsonNode shown = new ObjectMapper().readTree(masters.printed());
    assertThat(shown.path("leader").asText()).isEqualTo(first);
    assertThat(shown.path("masters")).hasSize(3);
    assertThat(shown.at("/masters/2/state").asText()).isEqualTo("unreachable");
    assertThat(shown.at("/masters/1/clockOffsetMillis").asLong()).isBetween(-100_000L, -80_000L);
    assertThat(shown.path("toLookAfter"))
        .extracting(JsonNode::asText)
        .anySatisfy(said -> assertThat(said).contains("member 2 is silent"))
        .anySatisfy(said -> assertThat(said).contains("--tls_cert", "expires in 2 days"))
        .anySatisfy(said -> assertThat(said).contains("--work_dir", "only 5 % free"))
        .anySatisfy(said -> assertThat(said).contains("no backup was made since"))
        .anySatisfy(said -> assertThat(said).contains("clock of " + second, "behind the leader's"))
        .anySatisfy(said -> assertThat(said).contains(gone, "did not report its status"))
        .hasSize(6);
  }

  @ParameterizedTest
  @CsvSource({
    "false, true, 0, in the backup_dir of SECOND",
    "false, false, 0, but its file was not found at FIRST or SECOND;",
    "false, true, 3600, but its file was not found at FIRST;",
    ", , 0, but its file was not looked for;"
  })
  void theLastBackupIsShownWithItsPlace(Boolean atLeader, Boolean atStandby, int lag, String said)
      throws Exception {
    String first = masters.start(leader);
    String second = masters.start(standby);
    Instant at = Instant.now();
    leader.to(
        "GET /status",
        leading(first, second, "healthy", 88, 50, Duration.ZERO)
            .replaceFirst("'backup':[^}]*},", backup(at, atLeader)));
    standby.to(
        "GET /status",
        standingBy(first, second, at)
            .replace("'disks'", backup(at.minusSeconds(lag), atStandby) + "'disks'"));
    assertThat(masters.run(new StatusVerb(), "--master=" + first)).as(masters.printed()).isZero();
    assertThat(masters.printed())
        .contains("version 8, " + said.replace("FIRST", first).replace("SECOND", second));
  }

  private static String backup(Instant at, Boolean here) {
    return "'backup':{'version':8,'at':'" + at + (here == null ? "'" : "','here':" + here) + "},";
  }

  @Test
  void aBackupDatedInTheFutureIsReported() throws Exception {
    String first = masters.start(leader);
    String second = masters.start(standby);
    leader.to("GET /status", leading(first, second, "healthy", 88, 50, Duration.ofDays(-30)));
    standby.to("GET /status", standingBy(first, second, Instant.now()));
    assertThat(masters.run(new StatusVerb(), "--master=" + first))
        .isEqualTo(ExitStatus.NOT_KEPT.status());
    assertThat(masters.printed()).contains("ahead of the leader's clock");
  }

  @Test
  void aMemberWhoseMasterIsUnknownIsReportedUnlessAllWereAsked() throws Exception {
    String first = masters.start(leader);
    String second = masters.start(standby);
    leader.to(
        "GET /status",
        leading(first, "", "healthy", 88, 50, Duration.ZERO).replace(",'master':''", ""));
    standby.to("GET /status", standingBy(first, second, Instant.now()));

    assertThat(masters.run(new StatusVerb(), "--master=" + first))
        .isEqualTo(ExitStatus.NOT_KEPT.status());
    assertThat(masters.printed()).contains("the master of member 2 has not announced its address");
    assertThat(masters.run(new StatusVerb(), "--master=" + first + "," + second)).isZero();
  }

  @Test
  void noLeaderOrNoReachableMaster() throws Exception {
    String alone = masters.start(standby);
    standby.to("GET /status", standingBy("", alone, Instant.now()));
    assertThat(masters.run(new StatusVerb(), "--master=" + alone))
        .isEqualTo(ExitStatus.NOT_KEPT.status());
    assertThat(masters.printed()).contains("problem: no leader among the reachable masters");
    assertThat(masters.run(new StatusVerb(), "--master=http://127.0.0.1:1"))
        .isEqualTo(ExitStatus.CANNOT_RUN.status());
    assertThat(masters.printed()).contains("cannot be reached");
  }

  private static String leading(
      String self, String other, String state, int days, int free, Duration sinceBackup) {
    Instant now = Instant.now();
    return "{'address':'"
        + self
        + "','release':'1.2','applicationVersion':'7.0','state':'leading','leader':'"
        + self
        + "','storage':{'registry':'replicated_log','version':8,'epoch':2,'records':7},"
        + "'backup':{'intervalSeconds':3600,'version':8,'at':'"
        + now.minus(sinceBackup)
        + "'},'members':[{'id':1,'role':'coordinator','state':'healthy','lag':0,'master':'"
        + self
        + "'},{'id':2,'role':'voter','address':'h2:2','position':9,'lag':0,'lastHeardMillis':120,'state':'"
        + state
        + "','master':'"
        + other
        + "'}],'certificates':{'tls_cert':'"
        + now.plus(Duration.ofDays(days))
        + "'},'disks':{'work_dir':{'totalBytes':1000,'freeBytes':"
        + 10 * free
        + "}},"
        + String.format(NOW, now)
        + "}";
  }

  private static String standingBy(String leader, String self, Instant time) {
    return "{'address':'"
        + self
        + "','state':'standby',"
        + (leader.isEmpty() ? "" : "'leader':'" + leader + "',")
        + "'storage':{'registry':'x'},'certificates':{},'disks':{},"
        + String.format(NOW, time)
        + "}";
  }
}
