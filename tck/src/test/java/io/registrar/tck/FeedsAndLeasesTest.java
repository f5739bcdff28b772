package io.registrar.tck;

import static org.assertj.core.api.Assertions.assertThat;

import io.registrar.tck.BrokenStoragesTest.KitOfTheBroken;
import io.registrar.tck.plain.LeasedPlainStorageProvider;
import io.registrar.tck.plain.PlainServer;
import io.registrar.tck.plain.RemoteFeedProvider;
import io.registrar.tck.plain.RemotePlainStorageProvider;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Each broken feed and lease is rejected by the one test that names its fault. */
@Tag("release")
class FeedsAndLeasesTest {
  @AutoClose private static PlainServer server;

  @BeforeAll
  static void start() throws Exception {
    server = PlainServer.start();
  }

  @Execution(ExecutionMode.CONCURRENT)
  @ParameterizedTest
  @CsvSource({
    "CatchesUpWithoutDeletes, replayingAFeedGivesWhatIsRead, not as it took effect",
    "JoinsWithTheCurrentValues, replayingAFeedGivesWhatIsRead, not as it took effect",
    "TellsAPageOfACommit, replayingAFeedGivesWhatIsRead, not as it took effect",
    "TellsEmptyAsDeleted, replayingAFeedGivesWhatIsRead, not as it took effect",
    "CatchesUpWithTheCurrentEpoch, replayingAFeedGivesWhatIsRead, another epoch",
    "ResumesFromNowWhenIdle, aFeedGoesOnAfterAQuietTime, was quiet",
    "TellsWhatTimedOut, aCommitThatFailsIsNotTold, beside failing commits",
    "TellsWhatTheDiskRefused, whatAFullDiskRefusesIsNotTold, on a full disk delivered"
  })
  void aBrokenFeedIsRejected(String broken, String test, String says) throws Exception {
    mustFail(KitOfTheBroken.class, named(BrokenReplays.class, broken), "rule_9_1_" + test, says);
  }

  @ParameterizedTest
  @ValueSource(strings = {"9_1", "9_5"})
  void aFeedMustSurviveItsConnection(String rule) {
    String test = "rule_" + rule + "_aFeedGoesOnAfterACutConnection";
    assertThat(BrokenStoragesTest.run(Cut.class, RemoteFeedProvider.class, test)).isEmpty();
    mustFail(Cut.class, RemoteFeedProvider.MovesOnBeforeItArrives.class, test, "rule ");
  }

  @Execution(ExecutionMode.CONCURRENT)
  @ParameterizedTest
  @ValueSource(strings = {"8.1", "8.2", "8.3"})
  @Tag("long")
  void aLeaseThatWorksIsAccepted(String rule) {
    assertThat(BrokenStoragesTest.run(Cut.class, LeasedPlainStorageProvider.class, rule)).isEmpty();
  }

  @Execution(ExecutionMode.CONCURRENT)
  @ParameterizedTest
  @CsvSource({
    "ReleasesByName, 8_3_closingAnOldLeadershipHarmsNobody, lead",
    "ReleasesWhatItHasLost, 8_2_aLeaderThatIsCutOffFindsOut, lead"
  })
  void aBrokenLeaseIsRejected(String broken, String test, String says) throws Exception {
    mustFail(Uncut.class, named(BrokenLeases.class, broken), "rule_" + test, says);
  }

  @Execution(ExecutionMode.CONCURRENT)
  @ParameterizedTest
  @CsvSource({
    "StopsRenewingUnawares, 8_1_atMostOneCandidateLeads, lead",
    "GivesUpInsteadOfRenewing, 8_1_atMostOneCandidateLeads, lost its lease",
    "IgnoresTheRowCount, 8_2_aLeaderThatIsCutOffFindsOut, replaced while suspended",
    "RenewsOverItsSuccessor, 8_2_aLeaderThatIsCutOffFindsOut, replaced while suspended",
    "DeposesWhoeverLeads, 8_3_aDeposalEndsOnlyTheSilentLeadershipThatItNames, lead",
    "DeposesDespiteRenewals, 8_3_aDeposalEndsOnlyTheSilentLeadershipThatItNames, lead",
    "WaitsForItsSuccessorForEver, 8_3_aSuccessorThatNeverComesBlocksNobody, third has not led",
    "ReservesForTheAnnounced, 8_3_aSuccessorThatNeverComesBlocksNobody, first has not led"
  })
  @Tag("long")
  void aBrokenLeaseIsRejectedInTime(String broken, String test, String says) throws Exception {
    aBrokenLeaseIsRejected(broken, test, says);
  }

  @Execution(ExecutionMode.CONCURRENT)
  @Tag("long")
  @Test
  void aLeaderMustNoticeASilentEngine() {
    mustFail(Cut.class, BrokenLeases.LeadsWhileTheEngineIsSilent.class, "8.2", "and leads on");
  }

  private static Class<?> named(Class<?> outer, String name) throws ClassNotFoundException {
    return Class.forName(outer.getName() + "$" + name);
  }

  private static void mustFail(
      Class<? extends StorageTck> kit, Class<?> provider, String test, String says) {
    List<Throwable> failures = BrokenStoragesTest.run(kit, provider, test);
    assertThat(failures).singleElement().isInstanceOf(RuleBroken.class);
    assertThat(failures.get(0)).hasMessageNotContaining("because:");
    assertThat(failures.get(0).getCause()).hasMessageContaining(says);
  }

  /** The kit on a storage at the server, without faults. */
  static class Uncut extends KitOfTheBroken {
    @Override
    protected StorageTarget target(Path directory) {
      return at(super.target(directory), server.address().getPort());
    }

    @Override
    protected Faults faults() {
      return Faults.none();
    }
  }

  /** The same, with a connection to cut. */
  static class Cut extends Uncut {
    @Override
    protected Faults faults() {
      return Faults.none()
          .withConnection(server.address(), (target, proxy) -> at(target, proxy.getPort()));
    }
  }

  private static StorageTarget at(StorageTarget target, int port) {
    return target.with(RemotePlainStorageProvider.PORT.name(), Integer.toString(port));
  }
}
