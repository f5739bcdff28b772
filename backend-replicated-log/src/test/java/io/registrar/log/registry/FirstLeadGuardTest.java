package io.registrar.log.registry;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.registrar.fixture.net.FreePorts;
import io.registrar.log.internal.port.CallResult;
import io.registrar.log.internal.port.LogMember;
import io.registrar.log.internal.port.PendingCall;
import io.registrar.log.node.LogOptions;
import io.registrar.log.paxos.Phase;
import io.registrar.log.paxos.StopReason;
import io.registrar.log.replica.ReplicaStatus;
import io.registrar.spi.Batch;
import io.registrar.spi.Candidate;
import io.registrar.spi.Floor;
import io.registrar.spi.Header;
import io.registrar.spi.IncompatibleException;
import io.registrar.spi.RecordKey;
import io.registrar.spi.RegistryName;
import io.registrar.spi.StorageException;
import io.registrar.spi.StorageSession;
import io.registrar.spi.StorageSettings;
import io.registrar.spi.UnavailableException;
import io.registrar.spi.support.Deadline;
import io.registrar.tck.fault.FileDamage;
import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A log of one member, filled by a restore or left empty, is started with a list of three. */
@Timeout(120)
@Tag("slow")
class FirstLeadGuardTest {
  private static final Duration CALL = TestEnsemble.CALL;
  private static final Duration BRIEFLY = Duration.ofSeconds(1);
  private static final Floor AHEAD = new Floor(1L << 32, 1L << 32);
  private static final Map<String, String> SAVED = Map.of("saved", "1");

  @TempDir private Path root;
  private final ReplicatedLogStorageProvider provider = new ReplicatedLogStorageProvider();
  private final List<String> addresses = new ArrayList<>();
  private final List<LogStorage> opened = new ArrayList<>();

  @BeforeEach
  void choosePorts() throws Exception {
    Stream.generate(FreePorts::next).limit(3).forEach(port -> addresses.add("127.0.0.1:" + port));
  }

  @AfterEach
  void close() {
    opened.forEach(LogStorage::close);
  }

  @Test
  void restoredOnTwoNeitherLeads() throws Exception {
    restore(1);
    restore(2);
    LogStorage first = listed(1);
    LogStorage second = listed(2);
    assertWaits(first, at(2) + " holds another log", at(3) + " does not answer", "--log_listen");
    assertThatThrownBy(() -> second.election().campaign(new Candidate("m", ""), BRIEFLY))
        .isInstanceOf(UnavailableException.class)
        .message()
        .containsSubsequence(at(1) + " holds another log", "another cluster's", "move aside");
  }

  /** A moved log overrules only an older one of several voters, which cannot be its copy. */
  @Test
  void movedToTwoNeitherLeads() throws Exception {
    Header moved = Header.of("{\"origin\":{\"role\":\"MOVED\",\"epoch\":1}}".getBytes(UTF_8));
    for (int id = 1; id <= 2; id++) {
      try (LogStorage storage = alone(id);
          StorageSession session = storage.acquire("move", AHEAD, CALL)) {
        session.snapshot().close();
        session.commit(Batch.of(moved).put(new RecordKey("thing", "a"), new byte[1]).build(), CALL);
        assertThat(storage.stateMachine().supersedesOtherLogs()).isTrue();
      }
    }
    listed(2);
    assertWaits(listed(1), at(2) + " holds another log");
  }

  @Test
  void restoredOnOneItLeadsOnceTheOthersAreEmptyOrLearnFromIt() throws Exception {
    restore(1);
    LogStorage first = listed(1);
    LogStorage second = listed(2);
    assertWaits(first, at(3) + " does not answer");
    ReplicaStatus learner = second.log().awaitStatus(it -> it.base().isPresent(), CALL.toNanos());
    assertThat(learner.base()).isPresent();
    listed(3);
    assertThat(EnsembleTest.records(first.acquire("m", Floor.NONE, CALL).snapshot()))
        .isEqualTo(SAVED);
  }

  @Test
  void aCopyOfItsDirectoryIsAnotherLog() throws Exception {
    restore(1);
    FileDamage.copyTree(work(1), work(2));
    LogStorage copy =
        open(settings(2, Map.of("log_listen", addresses.get(1), "log_members", members())));
    listed(3);
    assertWaits(listed(1), at(2) + " holds another log");
    assertWaits(copy, at(2) + " holds another log");
  }

  @Test
  void besideTheLogThatItReplacesItNeverLeads() throws Exception {
    LogStorage lost = listed(1);
    LogStorage second = listed(2);
    listed(3);
    EnsembleTest.put(EnsembleTest.lead(second), "old", "1");
    lost.close();
    Files.move(work(1), root.resolve("lost"));
    restore(1);
    assertThatThrownBy(() -> EnsembleTest.lead(listed(1)))
        .isInstanceOf(IncompatibleException.class)
        .hasMessageContaining("registrar log recover");
  }

  @Test
  void aStopDuringTheCheckIsReportedWithItsReason() throws Exception {
    restore(1);
    LogStorage storage = listed(1);
    LogMember log = stoppingDuringARead(storage.log().status());
    FirstLeadGuard firstLead =
        new FirstLeadGuard(
            LogOptions.alone(work(1)), storage.spelling(), log, storage.stateMachine());
    assertThatThrownBy(() -> firstLead.isPending(Deadline.after(CALL)))
        .isInstanceOf(IncompatibleException.class)
        .hasMessageContaining("registrar log recover");
  }

  @Test
  void neitherAResumedImportNorAChangeOfTheHeaderIsALead() throws Exception {
    for (int run = 0; run < 100; run++) { // each races with the replay of the log
      restore(1);
    }
    try (LogStorage storage = alone(1)) {
      Batch headerOnly = Batch.of(Header.EMPTY).delete(new RecordKey("thing", "none")).build();
      EnsembleTest.lead(storage).commit(headerOnly, CALL);
    }
    assertWaits(listed(1), at(2) + " does not answer");
  }

  @Test
  void withoutAListItLeadsAndFromThenOnWithOne() throws Exception {
    restore(1);
    try (LogStorage storage = open(settings(1, Map.of("log_listen", addresses.get(0))))) {
      EnsembleTest.put(EnsembleTest.lead(storage), "master", "1");
    }
    restore(2);
    listed(2);
    EnsembleTest.put(EnsembleTest.lead(listed(1)), "master", "2");
  }

  @Test
  void anEmptyLogOfOneMemberDoesNotKeepItsDirectoryFromJoining() throws Exception {
    restore(1);
    open(settings(2, Map.of())).close(); // as member 1
    try (LogStorage third = alone(3)) {
      EnsembleTest.lead(third);
    }
    LogStorage first = listed(1);
    List<LogStorage> others = List.of(listed(2), listed(3));
    EnsembleTest.lead(first);
    for (int id = 2; id <= 3; id++) {
      first.promoteMember(id, CALL, sentence -> {});
      assertThat(EnsembleTest.records(others.get(id - 2).read(CALL))).isEqualTo(SAVED);
    }
  }

  @Test
  void learnersCopyOfAnEmptyLogDoesNotPreventJoining() throws Exception {
    try (LogStorage empty = open(settings(2, Map.of("log_listen", addresses.get(0))));
        LogStorage misled = listed(3)) {
      assertThat(misled.log().awaitStatus(it -> it.base().isPresent(), CALL.toNanos()).base())
          .isEqualTo(empty.log().status().base());
    }
    restore(1);
    listed(2);
    listed(3);
    EnsembleTest.lead(listed(1));
  }

  @Test
  void logWithACommitIsNotSetAside() throws Exception {
    try (LogStorage asFirst = open(settings(2, Map.of()))) {
      EnsembleTest.put(EnsembleTest.lead(asFirst), "saved", "1");
    }
    assertThatThrownBy(() -> listed(2)).isInstanceOf(IncompatibleException.class);
    assertThat(EnsembleTest.records(open(settings(2, Map.of())).read(CALL))).isEqualTo(SAVED);
  }

  @Test
  void aTargetOfSeveralMembersIsRefusedWithTheStepsThatWork() throws Exception {
    assertThatThrownBy(() -> provider.checkTarget(settings(1, Map.of("log_members", members()))))
        .isInstanceOf(IncompatibleException.class)
        .hasMessageContainingAll("--log_listen=" + addresses.get(0), "member add", "promote");
    provider.checkTarget(settings(1, Map.of("log_members", "1@" + addresses.get(0))));
    provider.checkTarget(settings(1, Map.of("log_listen", addresses.get(0))));
    assertThat(root).isEmptyDirectory();
  }

  /** Refuses a read as stopped, and shows the reason only to a caller that waits for it. */
  private static LogMember stoppingDuringARead(ReplicaStatus voting) {
    ReplicaStatus stopped =
        new ReplicaStatus(
            voting.member(),
            Phase.STOPPED,
            voting.chosen(),
            voting.footing(),
            voting.base(),
            voting.role(),
            Optional.of(StopReason.FOUNDED_ALONE),
            null);
    CallResult refusal = new CallResult(CallResult.Code.STOPPED, 0);
    PendingCall read = answering(PendingCall.class, Map.of("await", refusal));
    return answering(
        LogMember.class, Map.of("status", voting, "readBarrier", read, "awaitStatus", stopped));
  }

  private static <T> T answering(Class<T> port, Map<String, Object> answers) {
    return port.cast(
        Proxy.newProxyInstance(
            port.getClassLoader(),
            new Class<?>[] {port},
            (proxy, method, arguments) -> answers.get(method.getName())));
  }

  private static void assertWaits(LogStorage storage, String... words) {
    assertThatThrownBy(() -> storage.acquire("m", Floor.NONE, BRIEFLY))
        .isInstanceOf(UnavailableException.class)
        .hasMessageContainingAll(words);
  }

  private void restore(int id) throws Exception {
    try (LogStorage storage = alone(id);
        StorageSession session = storage.acquire("import", AHEAD, CALL)) {
      session.snapshot().close();
      EnsembleTest.put(session, "saved", "1");
    }
  }

  private LogStorage alone(int id) throws StorageException {
    return open(settings(id, Map.of("log_replica_id", "" + id)));
  }

  private LogStorage listed(int id) throws StorageException {
    return open(settings(id, Map.of("log_replica_id", "" + id, "log_members", members())));
  }

  private LogStorage open(StorageSettings settings) throws StorageException {
    LogStorage storage = (LogStorage) provider.open(settings, CALL);
    opened.add(storage);
    return storage;
  }

  private StorageSettings settings(int machine, Map<String, String> options) {
    return StorageSettings.read(provider, RegistryName.DEFAULT, work(machine), options);
  }

  private Path work(int machine) {
    return root.resolve("m" + machine);
  }

  private String members() {
    return "1@" + addresses.get(0) + ",2@" + addresses.get(1) + ",3@" + addresses.get(2);
  }

  private String at(int id) {
    return "member " + id + " at " + addresses.get(id - 1);
  }
}
