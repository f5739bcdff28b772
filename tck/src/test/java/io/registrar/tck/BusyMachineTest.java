package io.registrar.tck;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectMethod;

import io.registrar.spi.Batch;
import io.registrar.spi.StorageException;
import io.registrar.tck.fault.internal.MachineTooBusy;
import io.registrar.tck.plain.PlainSession;
import io.registrar.tck.plain.PlainStorage;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;
import org.junit.platform.launcher.listeners.SummaryGeneratingListener;

/** The kit's own tests never count a rule that was not run as passed. */
@Tag("release")
class BusyMachineTest {
  private static final AtomicInteger BUSY_COMMITS = new AtomicInteger();

  @Test
  void aRuleThatWasNotRunIsRepeated() {
    BUSY_COMMITS.set(2);

    assertThat(run()).singleElement().isInstanceOf(RuleBroken.class);
  }

  @Test
  void aMachineThatStaysBusyGivesNoVerdict() {
    BUSY_COMMITS.set(Integer.MAX_VALUE);

    assertThatThrownBy(BusyMachineTest::run).isInstanceOf(MachineTooBusy.class);
  }

  @ParameterizedTest
  @CsvSource({"true, 1", "yes, 1", "false, 0"})
  void oneSettingMakesATestThatWasNotRunFail(String setting, int failed) {
    SummaryGeneratingListener listener = new SummaryGeneratingListener();
    LauncherFactory.create()
        .execute(
            LauncherDiscoveryRequestBuilder.request()
                .selectors(selectMethod(AlwaysBusy.class, "rule_2_5_aDeletedRecordIsAbsent"))
                .configurationParameter("registrar.tck.failIfNotRun", setting)
                .build(),
            listener);

    assertThat(listener.getSummary().getTestsAbortedCount()).isEqualTo(1 - failed);
    assertThat(listener.getSummary().getFailures())
        .hasSize(failed)
        .allSatisfy(
            it ->
                assertThat(it.getException())
                    .hasMessageContainingAll("not run", "the test says so"));
  }

  static class AlwaysBusy extends StorageTck {
    @Override
    protected StorageTarget target(Path directory) {
      throw new MachineTooBusy("the test says so");
    }
  }

  private static List<Throwable> run() {
    return BrokenStoragesTest.run(
        BrokenStoragesTest.KitOfTheBroken.class,
        ForgetsDeletesWhenCalm.class,
        "rule_2_5_aDeletedRecordIsAbsent");
  }

  public static class ForgetsDeletesWhenCalm extends PlainStorage {
    @Override
    protected long commit(PlainSession by, Batch batch) throws StorageException {
      if (BUSY_COMMITS.getAndDecrement() > 0) {
        throw new MachineTooBusy("the test says so");
      }
      return super.commit(by, batch);
    }

    @Override
    protected void apply(Batch batch) {
      batch.puts().forEach(put -> records.put(put.key(), put.value().clone()));
    }
  }
}
