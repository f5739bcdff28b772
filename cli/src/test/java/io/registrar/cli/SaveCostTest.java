package io.registrar.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.registrar.Principal;
import io.registrar.Progress;
import io.registrar.Registrar;
import io.registrar.RegistrarOptions;
import io.registrar.operation.AdmitAgent;
import io.registrar.record.Agent;
import io.registrar.record.AgentInfo;
import io.registrar.record.MasterInfo;
import io.registrar.snapshot.SavePacer;
import io.registrar.snapshot.SnapshotFile;
import io.registrar.spi.Snapshot;
import io.registrar.spi.Storage;
import io.registrar.tck.fault.ChildJvm;
import io.registrar.tck.fault.Deadline;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

/** What saving a million records costs in heap and in concurrent commits. Needs an idle machine. */
@Tag("long")
@Isolated
@Timeout(value = 1200, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class SaveCostTest {
  private static final int RECORDS = 1_000_000;
  private static final int BATCH = 5_000;
  private static final int ROUNDS = 3;
  private static final Duration LIFE = Duration.ofMinutes(10);
  private static final AgentInfo INFO = new AgentInfo("host", 5051, Map.of(), Map.of());

  @TempDir private Path work;
  private int admitted;

  @Test
  void aSaveNeedsLittleHeapAndBarelySlowsCommits() throws Exception {
    long heap;
    double rate;
    RegistrarOptions options = RegistrarOptions.leading(new MasterInfo("m", "", "", "")).build();
    try (Storage storage = LevelDbMaster.open(work);
        Registrar registrar = Registrar.recover(storage, options)) {
      fill(registrar);
      heap = extraHeap(registrar);
      rate = relativeCommitRate(registrar);
    }
    System.out.printf(
        Locale.ROOT,
        "during a save: %+.1f MB of heap, %.0f %% of the commit rate%n",
        heap / 1e6,
        100 * rate);
    saveByCommandInASmallHeap();
    assertThat(heap).isLessThan(256L << 20);
    assertThat(rate).isGreaterThan(0.8);
  }

  private void fill(Registrar registrar) throws Exception {
    for (int batch = 0; batch < RECORDS / BATCH; batch++) {
      String prefix = batch + "-";
      registrar
          .applyAndWait(
              edit -> {
                for (int i = 0; i < BATCH; i++) {
                  edit.put(Agent.TYPE, Agent.registered(prefix + i, INFO));
                }
                return BATCH;
              },
              Principal.MASTER)
          .result();
    }
    commitUntil(registrar, () -> admitted >= BATCH); // warms up
  }

  private long extraHeap(Registrar registrar) throws Exception {
    long before = liveHeap();
    AtomicLong nearTheEnd = new AtomicLong();
    save(
        registrar,
        (done, all) -> {
          if (done == RECORDS) {
            nearTheEnd.set(liveHeap());
          }
        });
    assertThat(nearTheEnd).hasPositiveValue();
    return nearTheEnd.get() - before;
  }

  /** Alternates equally long periods with and without a save. */
  private double relativeCommitRate(Registrar registrar) throws Exception {
    double beside = 0;
    double alone = 0;
    for (int round = 0; round < ROUNDS; round++) {
      FutureTask<Path> saving =
          new FutureTask<>(() -> save(registrar, SavePacer.yieldingTo(registrar)));
      long began = System.nanoTime();
      new Thread(saving, "save").start();
      beside += commitUntil(registrar, saving::isDone);
      saving.get();
      long ended = System.nanoTime();
      alone += commitUntil(registrar, () -> System.nanoTime() - ended > ended - began);
    }
    return beside / alone;
  }

  private int commitUntil(Registrar registrar, BooleanSupplier done) throws Exception {
    int before = admitted;
    while (!done.getAsBoolean()) {
      registrar.applyAndWait(new AdmitAgent("a" + admitted++, INFO), Principal.MASTER).result();
    }
    return admitted - before;
  }

  private Path save(Registrar registrar, Progress progress) throws Exception {
    Path file = work.resolve("by-master");
    try (Snapshot snapshot = registrar.snapshot()) {
      SnapshotFile.save(snapshot, file, progress);
    }
    return file;
  }

  private void saveByCommandInASmallHeap() throws Exception {
    List<String> save =
        List.of(
            "snapshot",
            "save",
            work.resolve("by-command").toString(),
            "--registry=leveldb",
            "--work_dir=" + work);
    try (ChildJvm command = ChildJvm.start(Main.class, LIFE, List.of("-Xmx64m"), save)) {
      Deadline.after(LIFE).await("the command ends", () -> !command.isAlive());
      assertThat(command.awaitExit()).as(command.errorText()).isZero();
    }
  }

  private static long liveHeap() {
    System.gc();
    return ManagementFactory.getMemoryMXBean().getHeapMemoryUsage().getUsed();
  }
}
