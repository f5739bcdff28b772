package io.registrar.leader;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.registrar.OutcomeUnknownException;
import io.registrar.Principal;
import io.registrar.Progress;
import io.registrar.Registrar;
import io.registrar.RegistrarEndedException;
import io.registrar.RegistryHead;
import io.registrar.RegistryMove;
import io.registrar.memory.InMemoryStorage;
import io.registrar.memory.SharedMemory;
import io.registrar.operation.AdmitAgent;
import io.registrar.record.Agent;
import io.registrar.record.AgentInfo;
import io.registrar.spi.Candidate;
import io.registrar.spi.CommitUnknownException;
import io.registrar.spi.Snapshot;
import io.registrar.spi.Storage;
import io.registrar.spi.UnavailableException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** An elector that moves its registry and keeps leading. */
@Timeout(value = 120, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@Tag("slow")
class LeaderMoveTest {
  private static final RegistryMove.Place PLACE = new RegistryMove.Place("next", "--registry=next");

  @TempDir private Path work;
  private final FaultInjectingStorage old = new FaultInjectingStorage(new SharedMemory()::open);
  private final FaultInjectingStorage target = new FaultInjectingStorage(new SharedMemory()::open);
  private final RecordingMaster master =
      new RecordingMaster() {
        @Override
        public void stopLeading(LeaderEnd why) {
          target.calls.clear();
          super.stopLeading(why);
        }
      };
  @AutoClose private LeaderElector elector;

  @BeforeEach
  void lead() throws Exception {
    elector = LeaderElector.on("memory", work, old).listener(master).start();
    admit("a1");
  }

  @Test
  void leadsTheTargetWithoutReadingItsRecordsAndCanMoveAgain() throws Exception {
    elector.move(target, PLACE, Progress.NONE);
    admit("a2");

    assertThat(target.calls).contains("campaign", "commit").doesNotContain("next");
    assertThat(target.opened).hasValue(1);
    assertThat(master.awaitStop(1).hasMoved()).isTrue();
    assertThat(master.awaitStop(1).next()).isEqualTo(LeaderEnd.Next.STANDS_BY);

    elector.move(InMemoryStorage::new, PLACE, Progress.NONE);
    assertThat(admit("a3")).containsExactly("a1", "a2", "a3");
  }

  @Test
  void reopensTheTargetAfterAnUnknownOutcome() throws Exception {
    elector.move(target, PLACE, Progress.NONE);
    master.awaitLead();
    target.inject("commit", new CommitUnknownException("no answer"));
    assertThatThrownBy(() -> admit("lost")).isInstanceOf(OutcomeUnknownException.class);
    master.awaitStop(2);

    assertThat(admit("a2")).containsExactly("a1", "a2");
    assertThat(target.opened).hasValue(2);
    assertThat(old.opened).hasValue(1);
  }

  @Test
  void aFailingTargetIsClosedAndTheMoveCanBeRepeated() throws Exception {
    for (String call : List.of("campaign", "acquire", "commit")) {
      target.inject(call, new UnavailableException("down"));
      assertThatThrownBy(() -> elector.move(target, PLACE, Progress.NONE)).hasMessage("down");
      assertThat(target.calls).endsWith("close");
    }
    assertThat(master.ends).isEmpty();

    elector.move(target, PLACE, Progress.NONE);
    assertThat(admit("a2")).containsExactly("a1", "a2");
  }

  @Test
  void aTargetWhoseElectionIsTakenIsRefusedWithTheWaysOut() throws Exception {
    try (Storage other = target.open()) {
      other.election().campaign(new Candidate("other", ""), Duration.ofSeconds(30)).orElseThrow();

      assertThatThrownBy(() -> elector.move(target, PLACE, Progress.NONE))
          .hasMessageContainingAll("stop any master", "directory aside", "clear that lease");
    }

    assertThat(master.ends).isEmpty();
  }

  @Test
  void anUnreachableElectionAfterTheMoveIsRetried() throws Exception {
    elector.move(
        target, PLACE, (done, all) -> target.inject("campaign", new UnavailableException("down")));

    assertThat(admit("a2")).containsExactly("a1", "a2");
  }

  @Test
  void endsIfTheTargetCannotBeActivated() throws Exception {
    Progress failNextCommit =
        (done, all) -> target.inject("commit", new UnavailableException("down"));

    assertThatThrownBy(() -> elector.move(target, PLACE, failNextCommit))
        .hasMessageContaining("could not be activated");

    assertThat(elector.ended().get().hasMoved()).isTrue();
    assertThat(master.awaitStop(1).next()).isEqualTo(LeaderEnd.Next.REPAIR);
  }

  @Test
  void aConcurrentMoveIsRefused() throws Exception {
    elector.move(
        target,
        PLACE,
        (done, all) ->
            assertThatThrownBy(() -> elector.move(InMemoryStorage::new, PLACE, Progress.NONE))
                .hasMessage("another move is in progress"));

    assertThat(admit("a2")).containsExactly("a1", "a2");
  }

  @Test
  void closingDuringTheCopyEndsTheMove() {
    assertThatThrownBy(() -> elector.move(target, PLACE, (done, all) -> elector.close()))
        .isInstanceOf(RegistrarEndedException.class);
  }

  @Test
  void aPasswordInTheTargetUrlIsNotStoredOrReported() throws Exception {
    elector.move(
        target,
        new RegistryMove.Place("zookeeper", "--zk=zk://me:se @cret@host:1/a@b"),
        Progress.NONE);

    assertThat(master.awaitStop(1).explanation()).endsWith("--zk=zk://...@host:1/a@b");
    try (Storage storage = old.open();
        Snapshot left = storage.read(Duration.ofMinutes(1))) {
      assertThat(RegistryHead.of(left).note()).isEqualTo("to --zk=zk://...@host:1/a@b");
    }
  }

  /** Admits an agent and returns the ids of all agents. */
  private List<String> admit(String id) throws Exception {
    Registrar registrar = master.awaitLead();
    registrar
        .applyAndWait(
            new AdmitAgent(id, new AgentInfo("host", 5051, Map.of(), Map.of())), Principal.MASTER)
        .result();
    return registrar.registry().all(Agent.TYPE).map(Agent::id).toList();
  }
}
