package io.registrar.benchmark.peer;

import static io.registrar.benchmark.harness.Loopback.HOST;

import io.aeron.Aeron;
import io.aeron.AeronCounters;
import io.aeron.RethrowingErrorHandler;
import io.aeron.archive.Archive;
import io.aeron.archive.ArchiveThreadingMode;
import io.aeron.archive.client.AeronArchive;
import io.aeron.cluster.ConsensusModule;
import io.aeron.cluster.ElectionState;
import io.aeron.cluster.service.ClusteredServiceContainer;
import io.aeron.driver.MediaDriver;
import io.aeron.driver.ThreadingMode;
import io.registrar.benchmark.harness.Subprocess;
import java.io.File;
import java.io.IOException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.agrona.ErrorHandler;
import org.agrona.concurrent.AgentInvoker;
import org.agrona.concurrent.IdleStrategy;
import org.agrona.concurrent.NoOpLock;

/**
 * A member of Aeron Cluster, with the settings that are fastest on two processors: one thread runs
 * its media driver, archive and consensus module. It syncs its log before it acknowledges.
 */
final class AeronMember {
  /** The member with this id is appointed as the leader. */
  static final int LEADER = 0;

  private static final int WINDOW_BYTES = 2 << 20;
  private static final int MESSAGES_A_POLL = 1024;
  private static final int MOST_DRIVER_TURNS = 16;
  private static final int SYNC_DATA = 1;
  private static final String ANY_PORT = "aeron:udp?endpoint=" + HOST + ":0";
  private static final ErrorHandler ERRORS = Throwable::printStackTrace;

  private final int id;
  private final AeronLayout layout;
  private final AeronPauses pauses;
  private final MediaDriver driver;
  private final Archive archive;

  private AeronMember(int id, AeronLayout layout, AeronPauses pauses) {
    this.id = id;
    this.layout = layout;
    this.pauses = pauses;
    driver =
        MediaDriver.launch(
            new MediaDriver.Context()
                .aeronDirectoryName(layout.buffers(id))
                .threadingMode(ThreadingMode.INVOKER)
                .termBufferSparseFile(false)
                .publicationTermBufferLength(1 << 20)
                .ipcTermBufferLength(4 << 20)
                .socketRcvbufLength(2 * WINDOW_BYTES)
                .socketSndbufLength(WINDOW_BYTES)
                .initialWindowLength(WINDOW_BYTES)
                .errorHandler(ERRORS));
    archive =
        Archive.launch(
            new Archive.Context()
                .aeronDirectoryName(layout.buffers(id))
                .archiveDir(layout.files(id, "archive"))
                .controlChannel("aeron:udp?endpoint=" + layout.archive(id))
                .replicationChannel(ANY_PORT)
                .recordingEventsEnabled(false)
                .fileSyncLevel(SYNC_DATA)
                .catalogFileSyncLevel(SYNC_DATA)
                .threadingMode(ArchiveThreadingMode.INVOKER)
                .mediaDriverAgentInvoker(driver.sharedAgentInvoker())
                .idleStrategySupplier(() -> pauses)
                .errorHandler(ERRORS));
  }

  /** A follower. Takes its id and the layout. */
  public static void main(String[] arguments) throws IOException {
    start(Integer.parseInt(arguments[0]), AeronLayout.parse(arguments, 1), new AeronPauses());
    Subprocess.exitWithParent();
  }

  /** Runs a member until the process ends. The result completes once the leader is elected. */
  static CompletableFuture<?> start(int id, AeronLayout layout, AeronPauses pauses) {
    CompletableFuture<?> elected = new CompletableFuture<>();
    new Thread(() -> new AeronMember(id, layout, pauses).run(elected), "aeron-member").start();
    return elected;
  }

  private void run(CompletableFuture<?> elected) {
    File directory = layout.files(id, "cluster");
    ClusteredServiceContainer.Context service =
        new ClusteredServiceContainer.Context()
            .aeronDirectoryName(layout.buffers(id))
            .clusterDir(directory)
            .clusteredService(new AeronMap(pauses))
            .logFragmentLimit(MESSAGES_A_POLL)
            .idleStrategySupplier(() -> pauses)
            .errorHandler(ERRORS);
    // Its start waits for the media driver, which this thread runs.
    new Thread(() -> ClusteredServiceContainer.launch(service), "aeron-service-start").start();
    ConsensusModule.Context context = consensus(directory);
    AgentInvoker module = ConsensusModule.launch(context).conductorAgentInvoker();
    while (!module.isClosed()) {
      pauses.idle(module.invoke() + moveBytes());
      if (!elected.isDone()
          && context.electionCounter().get() > 0
          && ElectionState.get(context.electionStateCounter()) == ElectionState.CLOSED) {
        elected.complete(null);
      }
    }
  }

  private ConsensusModule.Context consensus(File directory) {
    IdleStrategy waiting = new MovingBytes();
    Aeron aeron =
        Aeron.connect(
            new Aeron.Context()
                .aeronDirectoryName(layout.buffers(id))
                .useConductorAgentInvoker(true)
                .driverAgentInvoker(driver.sharedAgentInvoker())
                .clientLock(NoOpLock.INSTANCE)
                .subscriberErrorHandler(RethrowingErrorHandler.INSTANCE)
                .errorHandler(ERRORS));
    return new ConsensusModule.Context()
        .aeron(aeron)
        .aeronDirectoryName(layout.buffers(id))
        .clusterDir(directory)
        .clusterMemberId(id)
        .clusterMembers(layout.members())
        .appointedLeaderId(LEADER)
        .fileSyncLevel(SYNC_DATA)
        .sessionTimeoutNs(TimeUnit.HOURS.toNanos(1)) // the client is silent between its turns
        .ingressChannel("aeron:udp?term-length=64k")
        .isIpcIngressAllowed(true)
        .logChannel("aeron:udp?term-length=64m|mtu=65504")
        .enableControlOnConsensusChannel(true)
        .leaderArchiveControlChannel("aeron:udp?interface=" + HOST + "|term-length=64k")
        .replicationChannel(ANY_PORT)
        .ingressFragmentLimit(MESSAGES_A_POLL)
        .logFragmentLimit(MESSAGES_A_POLL)
        .useAgentInvoker(true)
        .idleStrategySupplier(() -> waiting)
        .errorHandler(ERRORS)
        .errorCounter(
            aeron.addCounter(AeronCounters.CLUSTER_CONSENSUS_MODULE_ERROR_COUNT_TYPE_ID, "errors"))
        .archiveContext(
            new AeronArchive.Context()
                .controlRequestChannel(archive.context().localControlChannel())
                .controlRequestStreamId(archive.context().localControlStreamId())
                .controlResponseChannel(archive.context().localControlChannel())
                .controlResponseStreamId(120)
                .agentInvoker(archive.invoker())
                .idleStrategy(waiting));
  }

  /** The network first, so that followers sync beside the leader, and one sync takes all. */
  private int moveBytes() {
    int work = 0;
    while (work < MOST_DRIVER_TURNS && driver.sharedAgentInvoker().invoke() > 0) {
      work++;
    }
    return work + archive.invoker().invoke();
  }

  /** At its start and in elections, the consensus module waits for the driver and the archive. */
  private final class MovingBytes implements IdleStrategy {
    @Override
    public void idle(int work) {
      pauses.idle(moveBytes() + work);
    }

    @Override
    public void idle() {
      idle(0);
    }

    @Override
    public void reset() {
      pauses.reset();
    }
  }
}
