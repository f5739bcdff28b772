package io.registrar.tck;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.registrar.spi.Batch;
import io.registrar.spi.HeadLookup;
import io.registrar.spi.StorageException;
import io.registrar.spi.UnavailableException;
import io.registrar.tck.plain.PlainSession;
import io.registrar.tck.plain.PlainSnapshot;
import io.registrar.tck.plain.PlainStorage;
import io.registrar.tck.plain.PlainStorageProvider;
import io.registrar.tck.plain.SharedPlainStorage;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A commit that comes late or twice is named as the cause, whichever rule is the first to fail. */
@Tag("release")
class CauseOfFailuresTest {
  /** After every third commit, reapplies the previous one without changing the version. */
  public static class RepeatsACommit extends PlainStorage {
    private @Nullable Batch before;
    private int commits;

    @Override
    protected synchronized long commit(PlainSession by, Batch batch) throws StorageException {
      long made = super.commit(by, batch);
      if (++commits % 3 == 0 && before != null) {
        apply(before);
        header = before.header();
      }
      before = batch;
      return made;
    }
  }

  /** Every third commit makes two versions: it was sent twice. */
  public static class CommitsTwice extends PlainStorage {
    private int commits;

    @Override
    protected synchronized long commit(PlainSession by, Batch batch) throws StorageException {
      long made = super.commit(by, batch);
      if (++commits % 3 == 0) {
        super.commit(by, batch);
      }
      return made;
    }
  }

  /** A commit becomes visible only some milliseconds after it is acknowledged. */
  public static class CommitsLate extends PlainStorage {
    private static final long LATER_NANOS = 20_000_000;

    private @Nullable PlainSnapshot before;
    private long committed;

    @Override
    protected synchronized long commit(PlainSession by, Batch batch) throws StorageException {
      before = super.snapshot();
      committed = System.nanoTime();
      return super.commit(by, batch);
    }

    @Override
    protected PlainSnapshot snapshot() {
      PlainSnapshot earlier = before;
      before = null;
      return earlier != null && System.nanoTime() - committed < LATER_NANOS
          ? earlier
          : super.snapshot();
    }
  }

  @ParameterizedTest
  @ValueSource(classes = {RepeatsACommit.class, CommitsTwice.class, CommitsLate.class})
  void aCommitThatCameLateOrTwiceIsNamed(Class<?> provider) {
    assertThat(failuresOf(provider, "2.3"))
        .anySatisfy(
            failure ->
                assertThat(failure)
                    .hasMessageContaining("because:  ")
                    .hasMessageContaining("late")
                    .hasMessageContaining("look at:  " + CommitTrail.LOOK_AT));
  }

  @ParameterizedTest
  @ValueSource(
      classes = {
        BrokenFences.AcknowledgesWhatChangesNothing.class,
        BrokenFences.WritesTheHeaderUnfenced.class
      })
  void aCommitPastTheFenceIsNotCalledLate(Class<?> provider) {
    assertThat(failuresOf(provider, "3.2"))
        .isNotEmpty()
        .allSatisfy(
            failure ->
                assertThat(failure)
                    .hasMessageNotContaining("came late")
                    .hasMessageContaining("passed the fence")
                    .hasMessageContaining("look at:  the epoch's check"));
  }

  @Test
  void aGapAtTheEndOfAPageIsNamedByAnotherRule() {
    assertThat(failuresOf(BrokenPages.DropsTheRecordThatLooksAhead.class, "2.4"))
        .isNotEmpty()
        .allSatisfy(
            failure ->
                assertThat(failure)
                    .hasMessageContaining("follows 1000 records")
                    .hasMessageContaining("if a page ends there"));
  }

  /** Its head stays as it was before the first commit that this instance made. */
  public static class MissesItsOwnCommit extends SharedPlainStorage implements HeadLookup {
    private @Nullable Head stale;

    @Override
    protected synchronized long commit(PlainSession by, Batch batch) throws StorageException {
      stale = readHead(Duration.ZERO);
      return super.commit(by, batch);
    }

    @Override
    public synchronized Head readHead(Duration timeout) throws StorageException {
      load(file);
      return stale == null ? new Head(version, epoch, header) : stale;
    }
  }

  @Test
  void aCommitThroughAnotherInstanceIsNotBlamed() {
    assertThat(
            failuresOf(MissesItsOwnCommit.class, "rule_4_2_readHeadFollowsEveryAcquireAndCommit"))
        .singleElement()
        .satisfies(
            failure ->
                assertThat(failure)
                    .hasMessageContaining("readHead() after a commit")
                    .hasMessageNotContaining("because:"));
  }

  @Test
  void aRegistryKeepsItsTrailBesideManyOthers() {
    StorageTarget target = StorageTarget.of(PlainStorageProvider.class, Path.of("unused"));
    CommitTrail trail = CommitTrail.of(target);
    for (int n = 0; n < 100; n++) {
      CommitTrail.of(target.named("other" + n));
    }
    assertThat(CommitTrail.of(target)).isSameAs(trail);
  }

  @Test
  void anotherCauseIsLeftToItsRule() {
    assertThat(failuresOf(BrokenRecords.HandsOutItsOwnArrays.class, "1.4"))
        .isNotEmpty()
        .allSatisfy(failure -> assertThat(failure.getMessage()).doesNotContain("because:"));
  }

  /** A storage none of whose commits works. */
  public static class CannotCommit extends PlainStorage {
    @Override
    protected long commit(PlainSession by, Batch batch) throws StorageException {
      throw new UnavailableException("the script has a syntax error");
    }
  }

  @Test
  void aFailureInTheSetUpIsBlamedOnItsCall() {
    assertThat(failuresOf(CannotCommit.class, "rule_4_3_aSnapshotNeverChanges"))
        .singleElement()
        .satisfies(
            failure ->
                assertThat(failure)
                    .hasMessageStartingWith("rule 2.4 is broken (found by rule_4_3_")
                    .hasMessageContaining("expected: a batch within the limits is committed")
                    .hasMessageContaining("look at:  commit(), which threw"));
  }

  @Test
  void aFailureOfTheCallUnderTestKeepsTheTestsRule() {
    assertThat(failuresOf(CannotCommit.class, "rule_2_5_deletingAnAbsentKeyIsNoError"))
        .singleElement()
        .satisfies(failure -> assertThat(failure).hasMessageStartingWith("rule 2.5 is broken"));
  }

  @Test
  void longKeysAreCut() {
    Batch batch = Samples.put("k".repeat(500) + "end", "x");
    assertThatThrownBy(
            () ->
                RegistryContents.EMPTY.mustBe(RegistryContents.EMPTY.after(batch, 0), "by chance"))
        .hasMessageContaining("sample/kkkk")
        .hasMessageContaining("kend (an id of 503 bytes)")
        .satisfies(e -> assertThat(e.getMessage()).hasSizeLessThan(250));
  }

  private static List<Throwable> failuresOf(Class<?> provider, String rule) {
    return BrokenStoragesTest.run(BrokenStoragesTest.KitOfTheBroken.class, provider, rule);
  }
}
