package io.registrar.log.internal.runtime.offline;

import static org.assertj.core.api.Assertions.assertThat;

import io.registrar.fixture.disk.WatchedDisk;
import io.registrar.log.ReplicatedLog;
import io.registrar.log.internal.consensus.model.BootstrapRecord;
import io.registrar.log.internal.consensus.model.DurableRecord;
import io.registrar.log.internal.consensus.model.Start;
import io.registrar.log.internal.port.AddressBook;
import io.registrar.log.internal.storage.SegmentSizes;
import io.registrar.log.internal.storage.SegmentedStore;
import io.registrar.log.node.LogOptions;
import io.registrar.log.paxos.EnsembleId;
import io.registrar.log.paxos.Incarnation;
import io.registrar.log.paxos.Member;
import io.registrar.log.paxos.MemberId;
import io.registrar.log.paxos.Membership;
import io.registrar.log.paxos.Position;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What makes or replaces a whole log leaves it on the real disk. */
class DirectorySyncsTest {
  private static final Duration CALL = Duration.ofMinutes(2);

  @TempDir private Path directory;

  @Test
  void everyNameOfANewLogIsOnDisk() throws Exception {
    WatchedDisk disk = new WatchedDisk(directory);

    found(disk.root());

    assertThat(disk.steps()).contains("rename to log.ensemble");
    // Some records need no sync, so a segment's content may be at risk.
    assertThat(atRisk(disk)).allMatch(risk -> risk.startsWith("content of log/current/"));
  }

  @Test
  void aRecoveredLogIsOnDiskBeforeItReplacesTheOldOne() throws Exception {
    List<Member> members =
        Stream.of(1, 2, 3).map(id -> new Member(new MemberId(id), new Incarnation(id))).toList();
    Member self = members.get(0);
    BootstrapRecord founding =
        new BootstrapRecord(new EnsembleId(3, 4), 1, Membership.of(Position.ZERO, members));
    try (SegmentedStore store =
        SegmentedStore.open(directory.resolve("log"), self.id(), SegmentSizes.DEFAULT)) {
      store.append(
          List.of(
              new DurableRecord.Started(self, new Start(1, 9)),
              new DurableRecord.Held(founding),
              new DurableRecord.Begun(founding)),
          List::of);
    }
    WatchedDisk disk = new WatchedDisk(directory);

    SurvivingLog.read(disk.root().resolve("log")).forceNewEnsemble();

    assertThat(disk.steps()).endsWith("rename to log", "sync .");
    assertThat(atRisk(disk)).isEmpty();
  }

  @Test
  void anUnusedLogIsForgottenOnDiskBeforeItIsSetAside() throws Exception {
    found(directory);
    WatchedDisk disk = new WatchedDisk(directory);

    UnusedLog.setAside(LogOptions.alone(disk.root().resolve("log")));

    assertThat(disk.steps())
        .endsWith("delete log.ensemble", "sync .", "rename to log.set-aside-1", "sync .");
  }

  @Test
  void theEnsembleIsNotRememberedAfterAFailureOfTheDisk() throws Throwable {
    Member self = new Member(new MemberId(1), new Incarnation(1));
    Membership alone = Membership.of(Position.ZERO, List.of(self));
    assertThat(
            WatchedDisk.unreportedFailures(
                directory,
                disk ->
                    EnsembleFile.at(disk.root().resolve("file"), LogOptions.Beginning.ALLOWED)
                        .keep(new EnsembleId(3, 4), alone, new AddressBook())))
        .isEmpty();
  }

  private static void found(Path parent) throws Exception {
    try (ReplicatedLog log = ReplicatedLog.open(LogOptions.alone(parent.resolve("log")))) {
      log.writer("test", CALL);
    }
  }

  private static List<String> atRisk(WatchedDisk disk) {
    return disk.atRisk().stream().filter(risk -> !risk.endsWith("/lock")).toList();
  }
}
