package io.registrar.tck;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.registrar.spi.support.Deadline;
import io.registrar.tck.fault.internal.MachineTooBusy;
import io.registrar.tck.plain.PlainStorageProvider;
import io.registrar.tck.report.TckReport;
import io.registrar.tck.report.Verdict;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Disabled;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInfo;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.extension.ConditionEvaluationResult;
import org.junit.jupiter.api.extension.ExecutionCondition;
import org.junit.jupiter.api.extension.Extension;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.RegisterExtension;

/** A backend's test class fails if it overrides or skips a rule. */
class RuleExtensionTest {
  @Test
  void anOverriddenRuleIsAFailure() {
    assertThat(run(Overrides.class))
        .singleElement()
        .satisfies(
            failure ->
                assertThat(failure)
                    .isInstanceOf(AssertionError.class)
                    .hasMessageContaining("may not be overridden or disabled")
                    .hasMessageContaining("rule_2_5_aDeletedRecordIsAbsent"));
  }

  @Test
  void aDisabledRuleIsAFailure() {
    assertThat(run(Disables.class))
        .singleElement()
        .satisfies(
            failure ->
                assertThat(failure).hasMessageContaining("may not be overridden or disabled"));
  }

  @Test
  void aRuleSkippedByAnAssumptionIsAFailure() {
    assertThat(run(Assumes.class))
        .isNotEmpty()
        .allSatisfy(
            failure ->
                assertThat(failure)
                    .isInstanceOf(RuleBroken.class)
                    .hasMessageContaining("a rule may not be skipped"));
  }

  @Test
  void aKitThatIsDisabledAsAWholeIsAFailure() {
    assertThatThrownBy(() -> run(DisablesAll.class))
        .hasStackTraceContaining("DisablesAll is @Disabled")
        .hasStackTraceContaining("(a bad day)");
  }

  @Test
  void aKitUnderAConditionIsAFailure() {
    assertThatThrownBy(() -> run(OnlyElsewhere.class))
        .hasStackTraceContaining("OnlyElsewhere has a condition")
        .hasStackTraceContaining("DisabledOnOsCondition");
    assertThatThrownBy(() -> run(OnlyOnDemand.class))
        .hasStackTraceContaining("OnlyOnDemand has a condition")
        .hasStackTraceContaining("Never");
  }

  @Test
  void aRuleThatJUnitIsToldToSkipIsAFailure() {
    assertThat(run(SkipsByAnExtension.class))
        .singleElement()
        .satisfies(
            failure ->
                assertThat(failure)
                    .hasMessageContaining("may not be skipped by a condition")
                    .hasMessageContaining("rule_2_5_deletingAnAbsentKeyIsNoError (not now)"));
  }

  @Test
  @Tag("release")
  void aTestOnABusyMachineIsNeitherPassedNorInapplicable() throws Exception {
    assertThat(
            BrokenStoragesTest.runOnce(RunsOutOfTimeOnce.class, PlainStorageProvider.class, "2.5"))
        .isEmpty();

    TckReport report = TckReport.read(Path.of("target/tck-report/RunsOutOfTimeOnce/report.json"));
    assertThat(report.verdict("2.5")).contains(Verdict.NOT_RUN);
    assertThat(report.headline()).contains("too busy: only 3,562 of 10,000 calls");
  }

  @Test
  @Tag("release")
  void aTestOnABusyMachineIsNotRepeatedAfterTheDeadline() {
    int before = RunsOutOfTimeOnce.BUSY_RUNS.get();
    Deadline passed = Deadline.after(Duration.ZERO);
    assertThatThrownBy(
            () ->
                BrokenStoragesTest.run(
                    RunsOutOfTimeOnce.class, PlainStorageProvider.class, "2.5", passed))
        .isInstanceOf(MachineTooBusy.class);
    assertThat(RunsOutOfTimeOnce.BUSY_RUNS).hasValue(before + 1);
  }

  private static List<Throwable> run(Class<? extends StorageTck> kit) {
    return BrokenStoragesTest.run(kit, PlainStorageProvider.class, "2.5");
  }

  @Disabled("a bad day")
  static class DisablesAll extends BrokenStoragesTest.KitOfTheBroken {}

  @DisabledOnOs(OS.LINUX)
  static class OnlyElsewhere extends BrokenStoragesTest.KitOfTheBroken {}

  static class OnlyOnDemand extends BrokenStoragesTest.KitOfTheBroken {
    @RegisterExtension static final Never NEVER = new Never();
  }

  /** A condition that the declared type does not show. */
  static class SkipsByAnExtension extends BrokenStoragesTest.KitOfTheBroken {
    @RegisterExtension final Extension hidden = new Never();
  }

  static class Never implements ExecutionCondition {
    @Override
    public ConditionEvaluationResult evaluateExecutionCondition(ExtensionContext context) {
      return ConditionEvaluationResult.disabled("not now");
    }
  }

  static class Overrides extends BrokenStoragesTest.KitOfTheBroken {
    @Override
    public void rule_2_5_aDeletedRecordIsAbsent() {
      assertThat(underTest()).isNotNull();
    }
  }

  static class Disables extends BrokenStoragesTest.KitOfTheBroken {
    @Override
    @Disabled("to escape the rule")
    public void rule_2_5_aDeletedRecordIsAbsent() throws Exception {
      super.rule_2_5_aDeletedRecordIsAbsent();
    }
  }

  static class Assumes extends BrokenStoragesTest.KitOfTheBroken {
    @Override
    protected StorageTarget target(Path directory) {
      Assumptions.assumeTrue(false, "not today");
      return super.target(directory);
    }
  }

  static class RunsOutOfTimeOnce extends BrokenStoragesTest.KitOfTheBroken {
    static final AtomicInteger BUSY_RUNS = new AtomicInteger();
    private boolean busy;

    @Override
    protected StorageTarget target(Path directory) {
      HistoryRules.requireAllChecked(busy ? 3_562 : 10_000, 10_000);
      return super.target(directory);
    }

    @BeforeEach
    void choose(TestInfo test) {
      busy = test.getDisplayName().contains("aDeletedRecordIsAbsent");
      if (busy) {
        BUSY_RUNS.incrementAndGet();
      }
    }
  }
}
