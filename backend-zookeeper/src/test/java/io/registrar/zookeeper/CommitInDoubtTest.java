package io.registrar.zookeeper;

import static io.registrar.zookeeper.Registries.TIMEOUT;
import static java.util.Collections.nCopies;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.registrar.fixture.zookeeper.EmbeddedServer;
import io.registrar.spi.Batch;
import io.registrar.spi.ClosedException;
import io.registrar.spi.CommitUnknownException;
import io.registrar.spi.FencedException;
import io.registrar.spi.Floor;
import io.registrar.spi.Header;
import io.registrar.spi.StorageException;
import io.registrar.spi.StorageSession;
import io.registrar.spi.UnavailableException;
import io.registrar.spi.support.Deadline;
import io.registrar.zookeeper.DetouredStorage.Detour;
import io.registrar.zookeeper.internal.client.NoAnswerException;
import io.registrar.zookeeper.internal.node.FenceNode;
import io.registrar.zookeeper.internal.node.HeadNode;
import io.registrar.zookeeper.internal.node.JournalEntry;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.zookeeper.KeeperException.Code;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.OpResult;
import org.apache.zookeeper.OpResult.ErrorResult;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What a caller is told of a commit without an answer, whatever has happened since. */
class CommitInDoubtTest {
  private static EmbeddedServer server;
  private static ZooKeeperStorage direct;
  private static DetouredStorage client;

  private StorageSession session;
  private long before;

  enum Lost {
    REQUEST,
    ANSWER
  }

  @BeforeAll
  static void start(@TempDir Path directory) throws Exception {
    server = EmbeddedServer.start(directory, 0, Duration.ofMinutes(1));
    direct =
        (ZooKeeperStorage)
            Registries.open(
                "zk://" + server.connectString() + "/doubt", Map.of("zk_session_timeout", "1mins"));
    client = new DetouredStorage(direct);
  }

  @AfterAll
  static void stop() {
    client.close();
    direct.close();
    server.close();
  }

  @BeforeEach
  void lead() throws StorageException {
    client.detour = Detour.NONE;
    session = Registries.lead(client.storage);
    before = Registries.commit(session, "a", "before");
  }

  @ParameterizedTest
  @EnumSource(
      names = {
        "CONNECTIONLOSS",
        "OPERATIONTIMEOUT",
        "REQUESTTIMEOUT",
        "SESSIONEXPIRED",
        "SESSIONMOVED",
        "SYSTEMERROR",
        "MARSHALLINGERROR",
        "AUTHFAILED",
        "BADARGUMENTS"
      })
  void anErrorWithoutResultsIsNoRefusal(Code error) throws Exception {
    lose(Lost.ANSWER, error, request -> {});
    assertThat(commit()).isEqualTo(before + 1);
    assertThat(commit()).isEqualTo(before + 2);
  }

  @ParameterizedTest
  @CsvSource({"REQUEST,0", "REQUEST,1", "REQUEST,2", "ANSWER,0", "ANSWER,1", "ANSWER,2"})
  void onlyACommitThatArrivedIsAcknowledgedAfterATakeover(Lost lost, int commits) throws Exception {
    lose(
        lost,
        request -> {
          StorageSession successor = Registries.lead(direct);
          for (int i = 0; i < commits; i++) {
            Registries.commit(successor, "a", "theirs");
          }
        });
    if (lost == Lost.ANSWER) {
      assertThat(commit()).isEqualTo(before + 1);
    }
    assertThatThrownBy(this::commit).isInstanceOf(FencedException.class);
  }

  @Test
  void aJournalThatHasForgottenTheCommitProvesNothing() {
    lose(
        Lost.ANSWER,
        request -> {
          StorageSession successor =
              direct.acquire("far", new Floor(0, before + JournalEntry.SLOTS), TIMEOUT);
          successor.snapshot().close();
          Registries.commit(successor, "a", "in the same slot");
        });
    // The search lasts until the timeout, which must also suffice to send the commit.
    Throwable told = null;
    for (long millis = 500;
        client.detour != Detour.NONE && millis < TIMEOUT.toMillis();
        millis *= 2) {
      Duration timeout = Duration.ofMillis(millis);
      told = catchThrowable(() -> session.commit(Registries.put("a", "ours"), timeout));
    }
    assertThat(told).isInstanceOf(CommitUnknownException.class);
  }

  @ParameterizedTest
  @CsvSource({"REQUEST,fence", "ANSWER,fence", "ANSWER,head"})
  void aNodeThatSomethingElseWroteDecidesNothing(Lost lost, String node) {
    Op edit =
        node.equals("fence")
            ? Op.setData(
                client.layout.fence(), new FenceNode(session.epoch(), 1, "other").encode(), -1)
            : Op.setData(
                client.layout.head(),
                new HeadNode(before + 1, session.epoch(), Header.EMPTY).encode(),
                -1);
    lose(lost, request -> send(List.of(edit)));
    assertThatThrownBy(this::commit).isInstanceOf(CommitUnknownException.class);
  }

  /** The barrier is the write that keeps the commit out. Its own answer can be lost too. */
  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aCommitThatHadNoEffectCannotArriveLater(boolean barrierUnanswered) throws Exception {
    List<Op> delayed = new ArrayList<>();
    lose(
        Lost.REQUEST,
        request -> {
          delayed.addAll(request);
          if (barrierUnanswered) {
            lose(Lost.ANSWER, barrier -> {});
          }
        });
    Duration oneAttempt = client.storage.ensemble().recovery();
    assertThatThrownBy(() -> session.commit(Registries.put("a", "late"), oneAttempt))
        .isInstanceOf(UnavailableException.class);
    send(delayed);
    assertThat(Registries.read(direct)).isEqualTo(Map.of("a", "before"));
    assertThat(commit()).isEqualTo(before + 1);
  }

  @ParameterizedTest
  @CsvSource({
    "NOAUTH, Incompatible",
    "AUTHFAILED, Incompatible",
    "INVALIDACL, Incompatible",
    "UNIMPLEMENTED, Incompatible",
    "EPHEMERALONLOCALSESSION, Incompatible",
    "SESSIONCLOSEDREQUIRESASLAUTH, Incompatible",
    "NONODE, Damaged",
    "NODEEXISTS, Damaged",
    "NOTEMPTY, Damaged",
    "BADVERSION, Damaged",
    "BADARGUMENTS, Unavailable",
    "QUOTAEXCEEDED, Unavailable"
  })
  void aRefusedCommitLeavesNothingBehind(Code error, String told) throws Exception {
    refuseNext(error);
    // A new record, which the session must not take for existing afterwards.
    String id = error.name();
    assertThatThrownBy(() -> Registries.commit(session, id, "refused"))
        .extracting(it -> it.getClass().getSimpleName())
        .isEqualTo(told + "Exception");
    if (told.equals("Unavailable")) {
      assertThat(Registries.commit(session, id, "taken")).isEqualTo(before + 1);
      session.commit(Batch.of(Header.EMPTY).delete(Registries.key(id)).build(), TIMEOUT);
    } else {
      assertThatThrownBy(this::commit).isInstanceOf(ClosedException.class);
    }
  }

  /** These would be failures without effect, if they were answers to the commit itself. */
  @ParameterizedTest
  @EnumSource(names = {"NOAUTH", "NONODE", "QUOTAEXCEEDED"})
  void aRefusedBarrierDecidesNothing(Code error) {
    lose(Lost.ANSWER, request -> refuseNext(error));
    assertThatThrownBy(this::commit).isInstanceOf(CommitUnknownException.class);
    assertThatThrownBy(this::commit).isInstanceOf(ClosedException.class);
  }

  /** As a server answers when the last operation of a write fails. */
  private static void refuseNext(Code error) {
    client.detour =
        (request, answer, real) -> {
          if (DetouredStorage.isRead(request)
              || request.get(request.size() - 1) instanceof Op.Check) {
            real.accept(request, answer);
            return;
          }
          client.detour = Detour.NONE;
          List<OpResult> results =
              new ArrayList<>(nCopies(request.size() - 1, new ErrorResult(Code.OK.intValue())));
          results.add(new ErrorResult(error.intValue()));
          answer.processResult(error.intValue(), null, null, results);
        };
  }

  private long commit() throws StorageException {
    return Registries.commit(session, "a", "ours");
  }

  private static void send(List<Op> request) throws NoAnswerException {
    direct.ensemble().call(request, Deadline.after(TIMEOUT));
  }

  private interface Meanwhile {
    void after(List<Op> request) throws Exception;
  }

  private static void lose(Lost lost, Meanwhile meanwhile) {
    lose(lost, Code.CONNECTIONLOSS, meanwhile);
  }

  private static void lose(Lost lost, Code error, Meanwhile meanwhile) {
    client.detour =
        (request, answer, real) -> {
          assertThat(DetouredStorage.isRead(request)).isFalse();
          client.detour = Detour.NONE;
          if (lost == Lost.ANSWER) {
            send(request);
          }
          meanwhile.after(request);
          answer.processResult(error.intValue(), null, null, null);
        };
  }
}
