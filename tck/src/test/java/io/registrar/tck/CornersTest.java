package io.registrar.tck;

import static org.assertj.core.api.Assertions.assertThat;

import io.registrar.spi.Batch;
import io.registrar.spi.Limits;
import io.registrar.spi.RecordKey;
import io.registrar.spi.StorageException;
import io.registrar.spi.UnavailableException;
import io.registrar.tck.plain.MergingPlainStorage;
import io.registrar.tck.plain.PlainSession;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Each edge-case bug of {@link BrokenCorners} is caught by the test for that case. */
@Tag("release")
class CornersTest {
  @ParameterizedTest
  @CsvSource({
    "MergesIntoTheLastArrays, 1_4_sharedArraysOutliveLaterCalls, changed the shared array",
    "SendsEachKeyTwice, 2_4_aBatchOfTheLongestKeysIsOneCommit, too large",
    "BearsOneLimitAtATime, 2_4_aBatchAtTheKeyLimitIsOneCommit, too large",
    "ReadsOnAtTheLatestVersion, 4_3_aForgottenSnapshotIsWholeOrFails, other bytes",
    "EndsAForgottenSnapshot, 4_3_aForgottenSnapshotIsWholeOrFails, missing",
    "HasOneJournalForAll, 6_5_headsAndFeedsAreSeparate, beside others",
    "NamesOneLeaderForAll, 6_5_electionsAreSeparate, another registry",
    "TellsOnlyWhatFitsAMessage, 9_1_theLargestCommitsAreToldBesideOthers, longest keys",
    "TellsPastTheForgotten, 9_2_forgottenCommitsAreNeverSkipped, out of order",
    "ReadsALargeStepInPages, 9_3_theLargestStepsAreOfOneVersion, not as it took effect",
    "MergesPastTheForgotten, 9_4_forgottenVersionsAreNeverSkipped, were forgotten"
  })
  void aBrokenStorageIsRejected(String broken, String test, String says) throws Exception {
    List<Throwable> failures = run(BrokenCorners.class.getName() + "$" + broken, test);

    assertThat(failures).singleElement().isInstanceOf(RuleBroken.class);
    assertThat(failures.get(0).getCause()).hasMessageContaining(says);
  }

  @ParameterizedTest
  @CsvSource({
    "MergingPlainStorage, 1_4_sharedArraysOutliveLaterCalls",
    "MergingPlainStorage, 6_5_headsAndFeedsAreSeparate",
    "MergingPlainStorage, 9_3_theLargestStepsAreOfOneVersion",
    "FollowedPlainStorage, 9_1_theLargestCommitsAreToldBesideOthers",
    "FollowedPlainStorage, 9_2_forgottenCommitsAreNeverSkipped",
    "ForgetfulPlainStorage, 4_3_aForgottenSnapshotIsWholeOrFails",
    "ForgetfulPlainStorage, 9_4_forgottenVersionsAreNeverSkipped",
    "ElectingPlainStorage, 6_5_electionsAreSeparate"
  })
  void theSameStorageWithoutTheFaultIsAccepted(String correct, String test) throws Exception {
    assertThat(run("io.registrar.tck.plain." + correct, test)).isEmpty();
  }

  /** Correct, but on this machine a batch of 8 MiB needs more than an ordinary call's timeout. */
  public static class SlowWithLargeBatches extends MergingPlainStorage {
    @Override
    public Limits limits() {
      return new Limits(1 << 20, 8 << 20, Limits.LEAST_BATCH_KEYS);
    }

    @Override
    protected long commit(PlainSession by, Duration timeout, Batch batch) throws StorageException {
      if (timeout.toSeconds() < 3 * (batch.countedBytes() >> 20)) {
        throw new UnavailableException("the commit ran out of time, and was rolled back");
      }
      return super.commit(by, timeout, batch);
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"2_4_aBatchAtTheByteLimitIsOneCommit", "9_3_theLargestStepsAreOfOneVersion"})
  void aLargeBatchGetsMoreTimeThanAnOrdinaryCall(String test) throws Exception {
    assertThat(run(SlowWithLargeBatches.class.getName(), test)).isEmpty();
  }

  @Test
  void everyShapeIsAtTheByteLimit() throws Exception {
    for (FullBatch shape : FullBatch.values()) {
      Batch batch = shape.within(Limits.LEAST);
      Limits.LEAST.check(batch);
      assertThat(batch.countedBytes()).as("%s", shape).isEqualTo(Limits.LEAST_BATCH_BYTES);
    }
    assertThat(FullBatch.MOST_KEYS.within(Limits.LEAST).keys()).isEqualTo(Limits.LEAST_BATCH_KEYS);
    assertThat(FullBatch.LONGEST_KEYS.within(Limits.LEAST).puts())
        .allMatch(put -> put.key().idBytes() == RecordKey.MAX_ID_BYTES);
  }

  private static List<Throwable> run(String storage, String test) throws Exception {
    return BrokenStoragesTest.run(
        BrokenStoragesTest.KitOfTheBroken.class, Class.forName(storage), "rule_" + test);
  }
}
