package io.registrar.zookeeper;

import static io.registrar.zookeeper.Registries.TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.registrar.fixture.zookeeper.EmbeddedServer;
import io.registrar.spi.FencedException;
import io.registrar.spi.Floor;
import io.registrar.spi.Snapshot;
import io.registrar.spi.Storage;
import io.registrar.spi.StorageException;
import io.registrar.spi.StorageSession;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.apache.zookeeper.KeeperException.Code;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.ZooDefs.OpCode;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * A new ZooKeeper session can reach a server that lags, at any request of a call. Such a server
 * answers reads from an earlier state until the session has sent something through the quorum.
 */
@Tag("slow")
class StaleServerTest {
  @AutoClose private static EmbeddedServer server;
  @AutoClose private ZooKeeperStorage direct;
  @AutoClose private DetouredStorage client;
  private int requests;
  private boolean lags;

  @BeforeAll
  static void start(@TempDir Path directory) throws Exception {
    server = EmbeddedServer.start(directory, 0, Duration.ofMinutes(1));
    for (String path : List.of("/old", "/now")) {
      try (Storage storage = open(path)) {
        Registries.commit(Registries.lead(storage), "a", "old");
      }
    }
  }

  private static ZooKeeperStorage open(String path) throws StorageException {
    return (ZooKeeperStorage)
        Registries.open(
            "zk://" + server.connectString() + path, Map.of("zk_session_timeout", "1mins"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"readHead", "read", "acquire", "confirm", "commit"})
  void noCallAnswersFromAnEarlierState(String call) throws Exception {
    direct = open("/now");
    client = new DetouredStorage(direct);
    for (int move = 1; move <= requests + 1; move++) {
      client.detour = DetouredStorage.Detour.NONE;
      StorageSession deposed = Registries.lead(client.storage);
      long version = Registries.commit(Registries.lead(direct), "a", "now");
      lagAtFirstAndAgainAt(move);
      switch (call) {
        case "readHead" ->
            assertThat(client.storage.readHead(TIMEOUT).version()).isEqualTo(version);
        case "read" -> assertCurrent(client.storage.read(TIMEOUT), version);
        case "acquire" ->
            assertCurrent(client.storage.acquire("next", Floor.NONE, TIMEOUT).snapshot(), version);
        case "confirm" ->
            assertThatThrownBy(() -> deposed.confirm(TIMEOUT)).isInstanceOf(FencedException.class);
        default ->
            assertThatThrownBy(() -> Registries.commit(deposed, "a", "late"))
                .isInstanceOf(FencedException.class);
      }
    }
  }

  /** Only the fence, or only the head, is newer than what the server shows. */
  @ParameterizedTest
  @ValueSource(strings = {"takeover", "commit"})
  void oneMissedWriteIsNoticed(String missed) throws Exception {
    direct = open("/" + missed);
    client = new DetouredStorage(direct);
    StorageSession session = Registries.lead(client.storage);
    Registries.commit(session, "a", "old");
    if (missed.equals("commit")) {
      Registries.commit(session, "a", "now");
    } else {
      Registries.lead(direct);
      lagAtFirstAndAgainAt(1);
      assertThatThrownBy(() -> session.confirm(TIMEOUT)).isInstanceOf(FencedException.class);
    }
    lagAtFirstAndAgainAt(1);
    assertThat(client.storage.readHead(TIMEOUT)).isEqualTo(direct.readHead(TIMEOUT));
  }

  @Test
  void aTakeoverSeesTheLastCommitBeforeItsFence() throws Exception {
    direct = open("/now");
    client = new DetouredStorage(direct);
    StorageSession deposed = Registries.lead(direct);
    long before = Registries.commit(deposed, "a", "before");
    client.detour =
        (request, answer, real) -> {
          if (!DetouredStorage.isRead(request)) {
            Registries.commit(deposed, "a", "now");
            lagAtFirstAndAgainAt(1);
          }
          real.accept(request, answer);
        };
    assertCurrent(client.storage.acquire("next", Floor.NONE, TIMEOUT).snapshot(), before + 1);
  }

  @Test
  void aLostAnswerIsNotResolvedByAnEarlierState() throws Exception {
    direct = open("/now");
    client = new DetouredStorage(direct);
    StorageSession session = Registries.lead(client.storage);
    long before = Registries.commit(session, "a", "now");
    client.detour =
        (request, answer, real) -> {
          lagAtFirstAndAgainAt(2);
          real.accept(
              request,
              (code, path, context, results) ->
                  answer.processResult(Code.CONNECTIONLOSS.intValue(), path, context, null));
        };
    assertThat(Registries.commit(session, "a", "later")).isEqualTo(before + 1);
  }

  private static void assertCurrent(Snapshot snapshot, long version) throws StorageException {
    assertThat(snapshot.version()).isEqualTo(version);
    assertThat(Registries.drain(snapshot)).isEqualTo(Map.of("a", "now"));
  }

  private void lagAtFirstAndAgainAt(int move) {
    requests = 0;
    lags = true;
    client.detour =
        (request, answer, real) -> {
          if (++requests == move) {
            client.changeSession();
            lags = true;
          }
          lags &= DetouredStorage.isRead(request);
          real.accept(lags ? request.stream().map(StaleServerTest::old).toList() : request, answer);
        };
  }

  private static Op old(Op read) {
    String path = read.getPath().replaceFirst("/\\w+", "/old");
    return read.getType() == OpCode.getData ? Op.getData(path) : Op.getChildren(path);
  }
}
