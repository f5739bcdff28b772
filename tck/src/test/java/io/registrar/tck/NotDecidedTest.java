package io.registrar.tck;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.registrar.spi.ChangeEvent;
import io.registrar.spi.DamagedException;
import io.registrar.spi.StorageException;
import io.registrar.spi.UnavailableException;
import io.registrar.tck.fault.internal.MachineTooBusy;
import io.registrar.tck.plain.ChosenStorageProvider;
import io.registrar.tck.plain.FollowedPlainStorage;
import io.registrar.tck.plain.PlainStorageProvider;
import io.registrar.tck.plain.PlainStore;
import io.registrar.tck.report.RuleResult;
import io.registrar.tck.report.TckReport;
import io.registrar.tck.report.Verdict;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.ThrowingConsumer;
import org.junit.jupiter.api.io.TempDir;

/** A test whose condition never occurred does not count as passed. */
class NotDecidedTest {
  @TempDir private Path directory;

  /** Knows its file by a hard link elsewhere, so that it refuses any copy. */
  public static class RefusesEveryCopy extends PlainStorageProvider {
    @Override
    protected PlainStore store(Path file) throws StorageException {
      Path link = file.getParent().resolveSibling("identity");
      Path own = file.resolveSibling("identity");
      try {
        if (Files.notExists(link)) {
          Files.createDirectories(file.getParent());
          Files.createLink(link, Files.createFile(own));
        }
        if (!Files.isSameFile(link, own)) {
          throw new DamagedException(file + " is a copy");
        }
      } catch (IOException e) {
        throw new UnavailableException(link + " cannot be used", e);
      }
      return super.store(file);
    }
  }

  /** Tells only the commits that have at most one put. */
  public static class GivesUpOnLargerCommits extends FollowedPlainStorage {
    @Override
    protected void tell(ChangeEvent.Committed commit) {
      if (commit.batch().puts().size() > 1) {
        before = commit.version();
      }
      kept.add(commit);
      notifyAll();
    }
  }

  @Test
  void damageIsNotDecidedWhereEveryCopyIsRefused() {
    isNotDecided(
        RefusesEveryCopy.class, it -> ((DamageRules) () -> it).rule_7_1_aStoreSetBackIsDetected());
  }

  @Test
  void largeStepsAreNotDecidedWhereNoneIsDelivered() {
    isNotDecided(
        GivesUpOnLargerCommits.class,
        it -> ((LargeStepRules) () -> it).rule_9_1_theLargestCommitsAreToldBesideOthers());
  }

  @Test
  void followingIsNotDecidedWhereNothingIsDelivered() {
    isNotDecided(
        GivesUpOnLargerCommits.class,
        it -> ((ChangeRules) () -> it).rule_9_1_whoFollowsBesideCommitsMissesNone());
  }

  @Test
  void callsThatFollowEachOtherAreNoRace() throws Exception {
    Occurrences met = new Occurrences();
    for (int n = 0; n < 10; n++) {
      met.race(new CountDownLatch(1), () -> true);
    }
    assertThatThrownBy(() -> met.requireAny("none met"))
        .isInstanceOfAny(NotApplicable.class, MachineTooBusy.class);
    met.race(new CountDownLatch(1), () -> met.race(new CountDownLatch(1), () -> true));
    met.requireAny("none met");
  }

  @Test
  void theHeadlineNamesTheTest() {
    String why = String.valueOf(NotApplicable.notDecided("none met").getMessage());
    var results = List.of(new RuleResult("3.4", "rule_3_4_a", "", Verdict.NOT_APPLICABLE, why, 0));
    assertThat(
            new TckReport("s", "p", "1", Map.of(), results, Map.of(), Map.of(), Map.of(), 0)
                .headline())
        .endsWith("Not decided: rule_3_4_a.");
  }

  private void isNotDecided(Class<?> storage, ThrowingConsumer<RegistryUnderTest> test) {
    RegistryUnderTest registry =
        new RegistryUnderTest(
            in -> ChosenStorageProvider.target(storage, in), PlainTckTest.plainFaults(), directory);
    try {
      assertThatThrownBy(() -> test.accept(registry))
          .isInstanceOf(NotApplicable.class)
          .hasMessageStartingWith("not decided: ");
    } finally {
      registry.close();
    }
  }
}
