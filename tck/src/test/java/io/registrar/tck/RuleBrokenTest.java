package io.registrar.tck;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.registrar.spi.Batch;
import io.registrar.spi.Floor;
import io.registrar.spi.Storage;
import io.registrar.spi.StorageException;
import io.registrar.spi.UnavailableException;
import io.registrar.tck.history.BatchKind;
import io.registrar.tck.history.Finding;
import io.registrar.tck.history.ObservedRegistry;
import io.registrar.tck.history.ObservedSession;
import io.registrar.tck.history.PatientOpen;
import io.registrar.tck.plain.ChosenStorageProvider;
import io.registrar.tck.plain.PlainSession;
import io.registrar.tck.plain.PlainStorage;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A failure's hint is that of the broken rule, and the backend's own exception is shown. */
class RuleBrokenTest {
  private static final String RESTARTS = "rule_7_3_aStorageOutlivesARestartOfItsEngine";
  private static final String CUTS = "rule_5_2_aCommitWhoseConnectionIsCutIsToldTruly";
  private static final Duration TIMEOUT = Duration.ofSeconds(20);

  @ParameterizedTest
  @CsvSource({
    RESTARTS + ", 2.2, has synced, scripts",
    CUTS + ", 4.2, deletes, lost answer",
    CUTS + ", 7.1, rule 7.1 in the storage contract, lost answer",
    RESTARTS + ", 7.3, scripts, translated"
  })
  void theHintIsOfTheBrokenRule(String test, String rule, String hint, String other)
      throws Exception {
    assertThat(message(test, new Finding(rule, "wrong"))).contains(hint).doesNotContain(other);
  }

  @Test
  void theBackendsExceptionIsShownWithItsCause() throws Exception {
    assertThat(message(CUTS, new AssertionError("a call failed", failure())))
        .contains("thrown:   " + failure() + ", caused by java.io.IOException: error 64");
  }

  @Test
  void aFindingThatIsPutDownToAnotherRuleKeepsTheException() throws Exception {
    Finding found = new Finding("7.3", "open may not fail");
    found.initCause(failure());
    assertThat(message(CUTS, found.of("6.2"))).contains("error 64");
  }

  @Test
  void aCommitThatWasToldUntrulyShowsWhatItThrew(@TempDir Path directory) throws Exception {
    ObservedRegistry registry = new ObservedRegistry();
    try (Storage storage =
        PatientOpen.of(ChosenStorageProvider.target(FailsAfterTheEffect.class, directory))) {
      ObservedSession session = registry.acquire(storage, Floor.NONE, TIMEOUT).orElseThrow();
      session.commit(BatchKind.SMALL, TIMEOUT);
      assertThatThrownBy(() -> registry.mustBeExplained(storage, TIMEOUT))
          .hasMessageContaining("H3")
          .hasMessageContaining("error 64");
    }
  }

  @Test
  void aCallThatNeverSucceedsShowsWhatItLastThrew(@TempDir Path directory) throws Exception {
    ObservedRegistry registry = new ObservedRegistry();
    try (Storage storage =
        PatientOpen.of(ChosenStorageProvider.target(FailsAfterTheEffect.class, directory))) {
      ObservedSession session = registry.acquire(storage, Floor.NONE, TIMEOUT).orElseThrow();
      assertThatThrownBy(
              () ->
                  ObservedRegistry.patiently(
                      "7.3",
                      "a commit",
                      Duration.ZERO,
                      () -> session.commit(BatchKind.SMALL, TIMEOUT)))
          .hasMessageContaining("it last threw")
          .hasMessageContaining("error 64");
    }
  }

  /** Applies every commit, but reports it as failed. */
  public static class FailsAfterTheEffect extends PlainStorage {
    @Override
    protected long commit(PlainSession by, Batch batch) throws StorageException {
      super.commit(by, batch);
      throw failure();
    }
  }

  private static UnavailableException failure() {
    return new UnavailableException("the commit has failed", new IOException("error 64"));
  }

  private static String message(String test, Throwable cause) throws NoSuchMethodException {
    Rule rule = StorageTck.class.getMethod(test).getAnnotation(Rule.class);
    return new RuleBroken(rule, test, "again", cause, Optional.empty()).getMessage();
  }
}
