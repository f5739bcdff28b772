package io.registrar.server.fleet;

import static org.assertj.core.api.Assertions.assertThat;

import io.registrar.tck.fault.FileDamage;
import java.nio.file.Path;
import java.util.Arrays;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Masters that do not belong where they are started, beside three that serve a fleet: each is
 * refused, is told why, and harms nothing.
 */
@Tag("long")
@Timeout(value = 600, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class LogForeignMembersTest {
  private static final int CANNOT_START = 3;
  private static final int LOST_LEADERSHIP = 4;

  /** The number of a work directory that is no member's. */
  private static final int STRAY = 9;

  @TempDir private Path directory;
  private LogMasters masters;
  private FleetProcess fleet;

  @BeforeEach
  void start() throws Exception {
    masters =
        new LogMasters(directory, "--log_election_timeout=2secs", "--log_heartbeat_interval=200ms");
    masters.together(3);
    masters.awaitLeader();
    fleet = FleetProcess.start(masters.addresses(), 100, directory.resolve("fleet.log"));
    fleet.awaitAcknowledged(200);
  }

  @AfterEach
  void stop() throws Exception {
    fleet.close();
    masters.close();
  }

  @Test
  void aFourthMasterThatIsNoMemberOnlyLearns() throws Exception {
    try (ChildMaster fourth = masters.launch(STRAY, masters.flagsOf(4, 4))) {
      awaitText(fourth, "it is not a member of this log and does not vote");
      assertThat(fourth.text()).contains("'registrar member promote 4' to make it one");
      assertThat(masters.voters()).containsExactly(1, 2, 3);
      allIsWell();
    }
  }

  @Test
  void memberOfAnotherLogIsIgnored() throws Exception {
    foundElsewhere(4);
    try (ChildMaster foreign = masters.launch(STRAY, masters.flagsOf(4, 4))) {
      ChildMaster leader = masters.awaitLeader();
      awaitText(leader, "member 4 belongs to another log and is ignored");
      assertThat(masters.voters()).containsExactly(1, 2, 3);
      allIsWell();
      assertThat(foreign.isAlive()).isTrue();
    }
  }

  @Test
  void memberOfAnotherLogAtAMembersAddressStops() throws Exception {
    foundElsewhere(2);
    masters.remove(2).terminate();
    String why = "it has created its own log, but is a member of another";
    int status = exitOf(masters.flagsOf(2, 3));
    if (status == LOST_LEADERSHIP || !lastWords.contains(why)) {
      // It has led its own log for a moment, or was about to: started again, it says why it cannot.
      assertThat(status).isIn(LOST_LEADERSHIP, CANNOT_START);
      status = exitOf(masters.flagsOf(2, 3));
    }
    assertThat(status).isEqualTo(CANNOT_START);
    assertThat(lastWords).contains(why);
    masters.restart(2);
    allIsWell();
  }

  @Test
  void ofTwoOnCopiesOfOneDirectoryTheLaterIsRefused() throws Exception {
    masters.remove(3).terminate();
    FileDamage.copyTree(masters.work(3), masters.work(STRAY));
    masters.restart(3);
    fleet.awaitAcknowledged(200);
    assertThat(exitOf(flagsAt(3, 5))).isEqualTo(CANNOT_START);
    assertThat(lastWords)
        .containsAnyOf(
            "another process was started on a copy of its directory",
            "its member id is in use by another running process");
    allIsWell();
  }

  @Test
  void anEmptyDirectoryUnderALiveMembersIdIsRefused() throws Exception {
    refusesAnEmptyDirectoryUnder(masters.awaitLeaderId() == 2 ? 3 : 2);
  }

  /** Nobody hears what is said under its own number: the others answer for the one that leads. */
  @Test
  void anEmptyDirectoryUnderTheLeadersIdIsRefused() throws Exception {
    refusesAnEmptyDirectoryUnder(masters.awaitLeaderId());
  }

  private void refusesAnEmptyDirectoryUnder(int id) throws Exception {
    assertThat(exitOf(flagsAt(id, 5))).isEqualTo(CANNOT_START);
    assertThat(lastWords)
        .contains(
            "its member id is in use by another running process. First check --log_replica_id");
    allIsWell();
  }

  /** A log of its own, begun in the stray's directory before it comes near the others. */
  private void foundElsewhere(int id) throws Exception {
    try (ChildMaster alone =
        masters.launch(STRAY, "--log_replica_id=" + id, "--log_listen=" + masters.address(5))) {
      assertThat(alone.leading().terminate()).isZero();
    }
  }

  /** The flags of a member of three, that listens where another one would. */
  private String[] flagsAt(int id, int place) {
    return Arrays.stream(masters.flagsOf(id, 3))
        .map(flag -> flag.replace(masters.address(id), masters.address(place)))
        .toArray(String[]::new);
  }

  private String lastWords = "";

  private int exitOf(String[] flags) throws Exception {
    try (ChildMaster stray = masters.launch(STRAY, flags)) {
      masters.await("this ends: " + stray, () -> !othersGoOn(stray));
      lastWords = stray.text();
      return stray.awaitExit();
    }
  }

  private void awaitText(ChildMaster process, String text) {
    masters.await(
        "'" + text + "' is in " + process, () -> process.said(text) || !othersGoOn(process));
    assertThat(process.text()).contains(text);
  }

  /** Starts the members again that a busy machine has made lose the lead. */
  private boolean othersGoOn(ChildMaster stray) {
    masters.restartEnded();
    return stray.isAlive();
  }

  private void allIsWell() throws Exception {
    masters.restartEnded();
    fleet.awaitAcknowledged(200);
    assertThat(fleet.check().problems()).isEmpty();
  }
}
