package io.registrar.log.registry;

import static org.assertj.core.api.Assertions.assertThat;

import io.registrar.Registrar;
import io.registrar.leader.LeaderElector;
import io.registrar.record.RecordType;
import io.registrar.record.Records;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Locale;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

/** What an embedder's record of 300 bytes costs in heap and in reading, held in either way. */
@Tag("long")
@Isolated
@Timeout(value = 1200, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class HeapPerRecordTest {
  private static final int RECORDS = Integer.getInteger("heap.records", 1_000_000);
  private static final int BATCH = 2_500;
  private static final RecordType<Job> JOB = RecordType.json("job", Job.class, Job::id);

  private record Job(String id, String owner, String command, int priority, long submitted) {}

  private record Cost(long heapBytes, long readNanos) {}

  @TempDir private Path work;

  @Test
  void heldAsBytesARecordTakesLessHeap() throws Exception {
    try (LeaderElector elector = start(JOB)) {
      fill(elector.awaitLead(Duration.ofMinutes(5)));
    }
    Cost asBytes = measure("as bytes", JOB.heldAsBytes());
    Cost usual = measure("with its value", JOB);
    assertThat(asBytes.heapBytes).isLessThan(usual.heapBytes * 3 / 4);
  }

  private LeaderElector start(RecordType<Job> type) {
    return LeaderElector.on("replicated_log", work, Map.of()).types(type).start();
  }

  private static void fill(Registrar registrar) throws Exception {
    String command = "x".repeat(211);
    for (int done = 0; done < RECORDS; done += BATCH) {
      int first = 1_000_000 + done;
      registrar
          .applyAndWait(
              edit -> {
                for (int i = first; i < first + BATCH; i++) {
                  edit.put(JOB, new Job("job-" + i, "team-" + i % 10, command, 1, 1L << 40));
                }
                return first;
              })
          .result();
    }
  }

  private Cost measure(String how, RecordType<Job> type) throws Exception {
    long before = liveHeap();
    try (LeaderElector elector = start(type)) {
      Records records = elector.awaitLead(Duration.ofMinutes(5)).registry().records();
      Cost cost = new Cost((liveHeap() - before) / RECORDS, readNanos(records, type));
      System.out.printf(
          Locale.ROOT, "a record of %d bytes, %s: %s%n", records.sizeBytes() / RECORDS, how, cost);
      return cost;
    }
  }

  /** Processor time for each record of a scan, in the best of three. */
  private static long readNanos(Records records, RecordType<Job> type) {
    long best = Long.MAX_VALUE;
    for (int round = 0; round < 3; round++) {
      long start = ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime();
      assertThat(records.all(type).mapToLong(Job::priority).sum()).isEqualTo(RECORDS);
      best = Math.min(best, ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime() - start);
    }
    return best / RECORDS;
  }

  private static long liveHeap() {
    ManagementFactory.getMemoryMXBean().gc();
    return ManagementFactory.getMemoryMXBean().getHeapMemoryUsage().getUsed();
  }
}
