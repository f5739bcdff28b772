package io.registrar.benchmark.peer;

import io.aeron.cluster.client.AeronCluster;
import io.registrar.benchmark.harness.FileTree;
import io.registrar.benchmark.harness.Measurements;
import io.registrar.benchmark.harness.SampleAgents;
import io.registrar.benchmark.harness.Subprocess;
import io.registrar.benchmark.harness.Trial;
import io.registrar.benchmark.turns.ComparedWork;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Callers in the process of Aeron Cluster's leader. One thread submits for all of them, and polls
 * for the replies.
 */
final class AeronCallers implements ComparedWork {
  /** Every process that runs Aeron needs these. */
  static final List<String> JVM_OPTIONS =
      List.of(
          "--add-opens=java.base/jdk.internal.misc=ALL-UNNAMED",
          "--add-opens=java.base/java.util.zip=ALL-UNNAMED",
          "-Djava.net.preferIPv4Stack=true");

  private static final int PATIENCE_SECONDS = 30;

  private final SampleAgents agents;
  private final AeronPauses pauses;
  private final UnsafeBuffer message = new UnsafeBuffer(new byte[1024]);
  private final AeronCluster cluster;
  private long sent;
  private long answered;

  private AeronCallers(String buffers, SampleAgents agents, AeronPauses pauses) {
    this.agents = agents;
    this.pauses = pauses;
    cluster =
        AeronCluster.connect(
            new AeronCluster.Context()
                .aeronDirectoryName(buffers)
                .ingressChannel("aeron:ipc")
                .egressChannel("aeron:ipc")
                .messageTimeoutNs(TimeUnit.SECONDS.toNanos(PATIENCE_SECONDS))
                .egressListener(
                    (session, time, in, offset, length, header) -> onReply(in.getLong(offset))));
  }

  /** Starts three members, and stores the records. */
  static AeronCallers start(Trial trial) throws Exception {
    Path memory = Files.createTempDirectory(Path.of("/dev/shm"), "benchmark-aeron-");
    Runtime.getRuntime().addShutdownHook(new Thread(() -> free(memory), "free-buffers"));
    AeronLayout layout = AeronLayout.onFreePorts(trial.directory(), memory);
    for (int id = AeronMember.LEADER + 1; id < AeronLayout.MEMBERS; id++) {
      List<String> arguments = new ArrayList<>(List.of("" + id));
      arguments.addAll(layout.arguments());
      Subprocess.java(JVM_OPTIONS, AeronMember.class, arguments);
    }
    AeronPauses pauses = new AeronPauses();
    AeronMember.start(AeronMember.LEADER, layout, pauses).get(PATIENCE_SECONDS, TimeUnit.SECONDS);
    SampleAgents agents = new SampleAgents(trial.options().records);
    AeronCallers callers = new AeronCallers(layout.buffers(AeronMember.LEADER), agents, pauses);
    callers.submit(1000, () -> callers.sent < agents.count());
    return callers;
  }

  private static void free(Path memory) {
    Subprocess.stopAll();
    try {
      FileTree.delete(memory);
    } catch (IOException e) {
      throw new UncheckedIOException("cannot delete " + memory, e);
    }
  }

  @Override
  public long write(int callers, double seconds) throws IOException {
    long first = answered;
    long start = System.nanoTime();
    submit(callers, () -> Measurements.secondsSince(start) < seconds);
    return answered - first;
  }

  /** Submits writes while the condition holds, and waits for the last reply. */
  private void submit(int callers, BooleanSupplier running) throws IOException {
    long progress = System.nanoTime();
    for (boolean more = true; more || answered < sent; more = more && running.getAsBoolean()) {
      long before = sent + answered;
      while (more && sent - answered < callers && offer()) {
        sent++;
      }
      int polled;
      do { // one poll takes only a few replies
        polled = cluster.pollEgress();
      } while (polled > 0);
      if (sent + answered > before) {
        pauses.sawWrite();
        progress = System.nanoTime();
      } else if (Measurements.secondsSince(progress) > PATIENCE_SECONDS) {
        throw new IOException("Aeron Cluster has answered only " + answered + " writes of " + sent);
      } else {
        pauses.idle();
      }
    }
  }

  private boolean offer() {
    byte[] entry = JraftMember.entry(agents, sent);
    message.putLong(0, sent);
    message.putBytes(Long.BYTES, entry);
    return cluster.offer(message, 0, Long.BYTES + entry.length) > 0;
  }

  /** A reply that is out of order is not counted, so a lost write fails the measurement. */
  private void onReply(long number) {
    if (number == answered) {
      answered++;
    }
  }
}
