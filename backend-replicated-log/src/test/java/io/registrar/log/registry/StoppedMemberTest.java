package io.registrar.log.registry;

import static io.registrar.log.registry.EnsembleTest.awaitVote;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.registrar.log.node.LogOptions;
import io.registrar.log.node.Pace;
import io.registrar.log.paxos.MemberId;
import io.registrar.log.replica.ReplicaStatus;
import io.registrar.spi.ChangeEvent;
import io.registrar.spi.ChangeFeed;
import io.registrar.spi.DamagedException;
import io.registrar.spi.IncompatibleException;
import io.registrar.spi.OptionSpelling;
import io.registrar.spi.StorageSession;
import io.registrar.tck.fault.Deadline;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A member that has stopped says what to do, and that helps: it is done here to the letter. */
@Timeout(240)
@Tag("slow")
class StoppedMemberTest {
  private static final Duration CALL = TestEnsemble.CALL;
  private static final Pace PACE = new Pace(Duration.ofSeconds(2), Duration.ofMillis(200));

  @TempDir private Path root;

  @Test
  void removedMemberCanRejoin() throws Exception {
    try (TestEnsemble ensemble = TestEnsemble.ofThree(root, PACE)) {
      StorageSession session = EnsembleTest.lead(ensemble.member(1));
      EnsembleTest.put(session, "a", "1");
      ensemble.member(1).removeMember(3, CALL, sentence -> {});
      assertThat(lastWords(ensemble.member(3)))
          .endsWith(
              "it was removed from the membership; to rejoin, move away its"
                  + " directory, start it, and promote it");
      ensemble.close(3);
      moveAway(ensemble.directory(3));
      ensemble.open(3, 1, 2, 3);
      ensemble.member(1).promoteMember(3, CALL, sentence -> {});
      awaitVote(ensemble.member(3));
      assertThat(EnsembleTest.records(ensemble.member(3).read(CALL))).isEqualTo(Map.of("a", "1"));
    }
  }

  @Test
  void feedOfARemovedMemberFails() throws Exception {
    try (TestEnsemble ensemble = TestEnsemble.ofThree(root, PACE);
        ChangeFeed feed = ensemble.member(3).changes(0)) {
      EnsembleTest.put(EnsembleTest.lead(ensemble.member(1)), "a", "1");
      assertThat(feed.next(CALL)).isInstanceOf(ChangeEvent.Committed.class);
      ensemble.member(1).removeMember(3, CALL, sentence -> {});
      String why = lastWords(ensemble.member(3));
      assertThatThrownBy(() -> feed.next(Duration.ofMillis(1)))
          .isInstanceOf(IncompatibleException.class)
          .hasMessage(why);
    }
  }

  @Test
  void replacedMemberCanRejoin() throws Exception {
    try (TestEnsemble ensemble = TestEnsemble.ofThree(root, PACE);
        TestEnsemble elsewhere = new TestEnsemble(root.resolve("elsewhere"), PACE)) {
      EnsembleTest.put(EnsembleTest.lead(ensemble.member(1)), "a", "1");
      assertThat(lastWords(second(elsewhere, ensemble)))
          .containsSubsequence(
              "its member id is in use by another running process. First check",
              "log_replica_id",
              "leave the other process running",
              "stop the other",
              "see \"A cloned machine\" in docs/disasters.md");
      ensemble.close(1);
      elsewhere.close(1);
      moveAway(elsewhere.directory(1));
      EnsembleTest.lead(ensemble.member(2));
      LogStorage again = second(elsewhere, ensemble);
      awaitVote(again);
      assertThat(EnsembleTest.records(again.read(CALL))).isEqualTo(Map.of("a", "1"));
    }
  }

  @Test
  void singleMemberWithALostLogStartsEmptyOrFromABackup() throws Exception {
    LogOptions alone = LogOptions.alone(root.resolve("registry.log"));
    try (LogStorage storage =
        ReplicatedLogStorageProvider.open(alone, OptionSpelling.FLAGS, CALL)) {
      EnsembleTest.put(EnsembleTest.lead(storage), "a", "1");
    }
    Path backup = moveAway(alone.directory());
    for (int start = 1; start <= 2; start++) {
      assertThatThrownBy(() -> ReplicatedLogStorageProvider.open(alone, OptionSpelling.FLAGS, CALL))
          .isInstanceOf(DamagedException.class)
          .hasMessageEndingWith(
              "its log is gone. If its volume is not mounted, mount it. If its work"
                  + " directory is mistyped, correct that. Otherwise restore its"
                  + " directory from a backup, or, to begin a new log, leave out"
                  + " --log_auto_initialize=false, and move away that directory and its .ensemble"
                  + " file");
    }
    moveAway(alone.directory());
    Files.move(backup, alone.directory());
    try (LogStorage storage =
        ReplicatedLogStorageProvider.open(alone, OptionSpelling.FLAGS, CALL)) {
      assertThat(EnsembleTest.records(storage.read(CALL))).isEqualTo(Map.of("a", "1"));
    }
    moveAway(alone.directory());
    assertThatThrownBy(() -> ReplicatedLogStorageProvider.open(alone, OptionSpelling.FLAGS, CALL))
        .isInstanceOf(DamagedException.class);
    moveAway(alone.directory());
    moveAway(alone.memory());
    try (LogStorage storage =
        ReplicatedLogStorageProvider.open(alone, OptionSpelling.FLAGS, CALL)) {
      assertThat(EnsembleTest.records(storage.read(CALL))).isEmpty();
    }
  }

  @Test
  void aRefusedOpenLeavesNoThread() throws Exception {
    LogOptions alone = LogOptions.alone(root.resolve("registry.log"));
    ReplicatedLogStorageProvider.open(alone, OptionSpelling.FLAGS, CALL).close();
    moveAway(alone.directory());
    ThreadGroup begun = new ThreadGroup("all that the open begins");
    FutureTask<LogStorage> open =
        new FutureTask<>(
            () -> ReplicatedLogStorageProvider.open(alone, OptionSpelling.FLAGS, CALL));
    new Thread(begun, open, "opens").start();
    assertThatThrownBy(() -> open.get(CALL.toSeconds(), TimeUnit.SECONDS))
        .hasCauseInstanceOf(DamagedException.class);
    Deadline.after(CALL).await("every thread has ended", () -> begun.activeCount() == 0);
  }

  /** Another process under the number of the first member, which leads. */
  private static LogStorage second(TestEnsemble elsewhere, TestEnsemble ensemble) throws Exception {
    LogStorage first = elsewhere.open(1, 1, 2, 3);
    for (int id = 2; id <= 3; id++) {
      first
          .log()
          .peers()
          .addresses()
          .put(new MemberId(id), ensemble.member(id).log().peers().listening().orElseThrow());
    }
    return first;
  }

  private static String lastWords(LogStorage member) throws Exception {
    ReplicaStatus status = member.log().awaitStatus(it -> it.stopped().isPresent(), CALL.toNanos());
    return ReplicaReadiness.describe(status, OptionSpelling.FLAGS);
  }

  /** Returns the file's new path. */
  private static Path moveAway(Path file) throws Exception {
    int number = 1;
    while (Files.exists(file.resolveSibling(file.getFileName() + "." + number))) {
      number++;
    }
    return Files.move(file, file.resolveSibling(file.getFileName() + "." + number));
  }
}
