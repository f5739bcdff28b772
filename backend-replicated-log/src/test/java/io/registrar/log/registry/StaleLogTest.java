package io.registrar.log.registry;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.registrar.MovedRegistry;
import io.registrar.Principal;
import io.registrar.Progress;
import io.registrar.Registrar;
import io.registrar.RegistrarOptions;
import io.registrar.RegistryHead;
import io.registrar.RegistryImport;
import io.registrar.RegistryMove;
import io.registrar.RegistryOrigin;
import io.registrar.fixture.net.FreePorts;
import io.registrar.log.LogCapture;
import io.registrar.log.internal.runtime.offline.SurvivingLog;
import io.registrar.log.replica.ReplicaStatus;
import io.registrar.memory.InMemoryStorage;
import io.registrar.operation.AdmitAgent;
import io.registrar.record.Agent;
import io.registrar.record.AgentInfo;
import io.registrar.record.MasterInfo;
import io.registrar.spi.Floor;
import io.registrar.spi.OptionSpelling;
import io.registrar.spi.RegistryName;
import io.registrar.spi.Snapshot;
import io.registrar.spi.Storage;
import io.registrar.spi.StorageException;
import io.registrar.spi.StorageSettings;
import io.registrar.spi.UnavailableException;
import io.registrar.tck.fault.Deadline;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Member 1 has a new log of its own, and member 2 still has the old log of three. */
@Tag("slow")
@Timeout(240)
class StaleLogTest {
  private static final Duration CALL = TestEnsemble.CALL;
  private static final RegistryMove.Place PLACE = new RegistryMove.Place("replicated_log", "");

  @TempDir private Path root;
  private final ReplicatedLogStorageProvider provider = new ReplicatedLogStorageProvider();
  private final List<String> addresses = new ArrayList<>();
  private final List<LogStorage> opened = new ArrayList<>();
  @AutoClose private LogCapture notices;

  @BeforeEach
  void foundTheOldLog() throws Exception {
    Stream.generate(FreePorts::next).limit(3).forEach(port -> addresses.add("127.0.0.1:" + port));
    List<LogStorage> old = List.of(listed("old-1", 1), listed("old-2", 2), listed("old-3", 3));
    EnsembleTest.put(EnsembleTest.lead(old.get(1)), "old", "1");
    old.forEach(LogStorage::close);
    notices = new LogCapture("io.registrar.log.internal.runtime.loop.NoticeLog");
  }

  @AfterEach
  void close() {
    opened.forEach(LogStorage::close);
  }

  @Test
  void aMovedLogWarnsAndGoesOnAlsoAfterARestart() throws Exception {
    LogStorage moved = alone();
    move(withAgent(new InMemoryStorage()), moved);
    listed("old-2", 2);
    assertGoesOn(moved, "a2");
    moved.close();
    notices.lines.clear();
    assertGoesOn(listed("new", 1), "a3");
  }

  @Test
  void eachSideTellsWhatItHoldsEvenWithoutAQuorumAndCallsNeitherOutdated() throws Exception {
    LogStorage moved = alone();
    move(withAgent(new InMemoryStorage()), moved);
    LogStorage old = listed("old-2", 2);
    Deadline.after(CALL)
        .await(
            "both warn",
            () ->
                Stream.of(moved.warnings(), old.warnings(), notices.lines)
                    .allMatch(said -> said.toString().contains("another log")));

    try (Snapshot held = moved.read(CALL)) {
      RegistryHead head = RegistryHead.of(held);
      assertThat(moved.warnings().get(0))
          .startsWith("member 2 runs with another log than member 1, which has registry ")
          .contains(head.registry(), "version " + held.version());
    }
    assertThat(old.warnings().get(0))
        .matches("member 1 runs with another log than member 2, which has version [01], .*");
    assertThat(List.of(moved.warnings().toString(), notices.lines.toString()))
        .allSatisfy(
            said ->
                assertThat(said)
                    .contains("not mounted", "log recover", "delete nothing", "Two logs")
                    .doesNotContain("outdated", "reset"));
  }

  @Test
  void aMovedLogThatWasNeverLedDoesNotWaitForTheOldOne() throws Exception {
    try (LogStorage moved = alone()) {
      move(withAgent(new InMemoryStorage()), moved);
    }
    listed("old-2", 2);
    LogStorage moved = listed("new", 1);
    assertThatThrownBy(() -> moved.acquire("m", Floor.NONE, Duration.ofSeconds(1)))
        .isInstanceOf(UnavailableException.class)
        .hasMessageContaining(addresses.get(2) + " does not answer");
    listed("old-3", 3);
    assertGoesOn(moved, "a2");
  }

  @Test
  void aRestoredLogStopsAndItsAdviceKeepsTheRecords() throws Exception {
    InMemoryStorage saved = new InMemoryStorage();
    move(withAgent(new InMemoryStorage()), saved); // the copy of a moved registry has not moved
    LogStorage restored = alone();
    new RegistryImport(
            () -> saved.read(CALL), restored, RegistryOrigin.Role.SUCCESSOR, Progress.NONE, CALL)
        .run();
    assertStopsAndCanBeKept(restored);
  }

  @Test
  void aSelfFoundedLogStopsAndCanBeKeptEvenAfterAMoveWasTakenBack() throws Exception {
    LogStorage own = alone();
    LogStorage away = open("away", Map.of());
    move(withAgent(own), away);
    new MovedRegistry(own, away, CALL).takeBack(PLACE);
    assertStopsAndCanBeKept(own);
  }

  private void assertGoesOn(LogStorage storage, String agent) throws Exception {
    Deadline.after(CALL)
        .await(
            "it warns", () -> notices.lines.toString().contains("member 2 belongs to another log"));
    assertThat(storage.warnings()).anyMatch(it -> it.startsWith("member 2 runs with another log"));
    try (Registrar registrar = recover(storage)) {
      admit(registrar, agent);
      assertThat(registrar.registry().all(Agent.TYPE).map(Agent::id)).contains("a1", agent);
    }
    assertThat(storage.log().status().stopped()).isEmpty();
  }

  private void assertStopsAndCanBeKept(LogStorage storage) throws Exception {
    LogStorage stale = listed("old-2", 2);
    ReplicaStatus status = storage.log().awaitStatus(ReplicaStatus::hasEnded, CALL.toNanos());
    assertThat(ReplicaReadiness.describe(status, OptionSpelling.FLAGS))
        .containsSubsequence(
            "delete nothing", "not mounted", "stop the other members", "log recover", "Only if");
    storage.close();
    stale.close();
    SurvivingLog.read(root.resolve("new/replicated_log/registry.log")).forceNewEnsemble();
    try (Registrar registrar = recover(alone())) {
      assertThat(registrar.registry().get(Agent.TYPE, "a1")).isPresent();
    }
  }

  private static void move(Registrar from, Storage to) throws Exception {
    new RegistryMove(to, PLACE, Progress.NONE, CALL).run(from);
  }

  private static Registrar withAgent(Storage storage) throws Exception {
    Registrar registrar = recover(storage);
    admit(registrar, "a1");
    return registrar;
  }

  private static void admit(Registrar registrar, String id) throws Exception {
    var info = new AgentInfo("h", 5051, Map.of(), Map.of());
    registrar.applyAndWait(new AdmitAgent(id, info), Principal.MASTER).result();
  }

  private static Registrar recover(Storage storage) throws Exception {
    return Registrar.recover(
        storage, RegistrarOptions.leading(new MasterInfo("m", "", "", "")).build());
  }

  private LogStorage alone() throws StorageException {
    return open("new", Map.of("log_listen", addresses.get(0)));
  }

  private LogStorage listed(String work, int id) throws StorageException {
    String all = "1@" + addresses.get(0) + ",2@" + addresses.get(1) + ",3@" + addresses.get(2);
    return open(work, Map.of("log_replica_id", "" + id, "log_members", all));
  }

  private LogStorage open(String work, Map<String, String> options) throws StorageException {
    var settings =
        StorageSettings.read(provider, RegistryName.DEFAULT, root.resolve(work), options);
    LogStorage storage = (LogStorage) provider.open(settings, CALL);
    opened.add(storage);
    return storage;
  }
}
