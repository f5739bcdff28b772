package io.registrar.zookeeper.internal.read;

import static io.registrar.zookeeper.Registries.TIMEOUT;
import static io.registrar.zookeeper.Registries.commit;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.registrar.fixture.relay.SilencingRelay;
import io.registrar.fixture.zookeeper.EmbeddedServer;
import io.registrar.spi.Batch;
import io.registrar.spi.ChangeEvent;
import io.registrar.spi.ChangeFeed;
import io.registrar.spi.ClosedException;
import io.registrar.spi.Floor;
import io.registrar.spi.Header;
import io.registrar.spi.MergedChanges;
import io.registrar.spi.Storage;
import io.registrar.spi.StorageException;
import io.registrar.spi.StorageSession;
import io.registrar.spi.UnavailableException;
import io.registrar.tck.fault.Deadline;
import io.registrar.tck.fault.TcpProxy;
import io.registrar.zookeeper.Registries;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import org.apache.zookeeper.ZKUtil;
import org.apache.zookeeper.ZooKeeper;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What is special about following the journal. */
@Tag("slow")
class JournalFeedTest {
  private static final String LONG = "an id that is too long for the name of a node ";
  private static final Duration BRIEFLY = Duration.ofMillis(50);

  private final Map<String, String> copy = new TreeMap<>();
  private EmbeddedServer server;
  private TcpProxy proxy;
  private Storage leader;
  private Storage standby;
  private StorageSession session;

  @BeforeEach
  void start(@TempDir Path directory) throws Exception {
    server = EmbeddedServer.start(directory);
    proxy = TcpProxy.to(server.address());
    leader = Registries.open("zk://" + server.connectString() + "/feed");
    standby = Registries.open("zk://127.0.0.1:" + proxy.address().getPort() + "/feed");
    session = Registries.lead(leader);
  }

  @AfterEach
  void stop() throws Exception {
    proxy.heal();
    standby.close();
    leader.close();
    proxy.close();
    server.close();
  }

  private ChangeFeed after(long version) throws StorageException {
    return ((MergedChanges) standby).mergedChanges(version);
  }

  private long delete(String id) throws StorageException {
    return session.commit(Batch.of(Header.EMPTY).delete(Registries.key(id)).build(), TIMEOUT);
  }

  private long putMany(int count) throws StorageException {
    return session.commit(Registries.many(LONG, count, new byte[1]).build(), TIMEOUT);
  }

  private void assertReaches(ChangeFeed feed, long version) throws StorageException {
    assertThat(Registries.apply(feed.next(TIMEOUT), copy)).isEqualTo(version);
    assertThat(copy).isEqualTo(Registries.read(leader));
  }

  /** A read does not wait for the removal of its own watch. */
  private void awaitOneWatch() {
    Deadline.after(TIMEOUT).await("only the feeds' watch is left", () -> server.watches() == 1);
  }

  private static void assertTooOld(ChangeFeed feed) throws StorageException {
    assertThat(feed.next(TIMEOUT)).isInstanceOf(ChangeEvent.StartFromSnapshot.class);
    assertThat(feed.next(TIMEOUT)).isInstanceOf(ChangeEvent.StartFromSnapshot.class);
  }

  @Test
  void deletionsOfEscapedHashedAndAbsentKeys() throws Exception {
    List<String> ids = List.of("a+b c%2B:é#~", LONG);
    for (String id : ids) {
      commit(session, id, "1");
    }
    copy.putAll(Registries.read(standby));
    ChangeFeed feed = after(2);

    for (String id : ids) {
      assertReaches(feed, delete(id));
    }
    assertReaches(feed, delete("never there"));
    commit(session, LONG + "short-lived", "1");
    assertReaches(feed, delete(LONG + "short-lived"));
    assertReaches(feed, commit(session, LONG + "later", "1"));
    Batch.Builder moves =
        Batch.of(Header.EMPTY).put(Registries.key(LONG + "later"), new byte[5_000]);
    assertReaches(feed, session.commit(moves.build(), TIMEOUT));
    assertReaches(feed, delete(LONG + "later"));
  }

  @Test
  void theDeletionOfAHashedKeyThatWasNeverReadIsTooOld() throws Exception {
    ChangeFeed feed = after(commit(session, LONG, "1"));
    delete(LONG);

    assertTooOld(feed);
  }

  @Test
  void aCommitOf1200LongestNamesIsFollowedButNoLargerOne() throws Exception {
    ChangeFeed feed = after(0);
    assertReaches(feed, putMany(1_200));

    putMany(1_300);

    assertTooOld(feed);
  }

  @Test
  void versionsThatWereSkippedOverwrittenOrNotReachedAreTooOld() throws Exception {
    commit(session, "a", "1");
    session = leader.acquire("test", new Floor(5, 5), TIMEOUT);
    session.snapshot().close();
    assertReaches(after(1), commit(session, "a", "2"));
    assertTooOld(after(3));
    assertTooOld(after(7));

    session = leader.acquire("test", new Floor(2_000, 2_000), TIMEOUT);
    session.snapshot().close();
    commit(session, "a", "3");
    assertTooOld(after(6));
  }

  @Test
  void aRegistryThatWasCreatedAnewIsAnotherHistory() throws Exception {
    ChangeFeed feed = after(0);
    assertReaches(feed, commit(session, "a", "1"));

    ZooKeeper admin = new ZooKeeper(server.connectString(), 10_000, event -> {});
    ZKUtil.deleteRecursive(admin, "/feed");
    admin.close();
    try (Storage anew = Registries.open("zk://" + server.connectString() + "/feed")) {
      StorageSession other = Registries.lead(anew);
      commit(other, "b", "1");
      commit(other, "c", "1");
    }

    assertTooOld(feed);
  }

  @Test
  void feedsShareOneWatchAndAskLittleWhileIdle() throws Exception {
    for (int i = 0; i < 5; i++) {
      try (ChangeFeed feed = after(i)) {
        assertReaches(feed, commit(session, "a", "" + i));
      }
    }
    awaitOneWatch();
    ChangeFeed feed = after(5);
    long before = server.requests();

    for (int i = 0; i < 20; i++) {
      assertThat(feed.next(BRIEFLY)).isInstanceOf(ChangeEvent.Quiet.class);
    }

    assertThat(server.requests() - before).isLessThan(10);
  }

  @Test
  void resumesAndWatchesAgainAfterItsSessionExpired() throws Exception {
    ChangeFeed feed = after(0);
    assertReaches(feed, commit(session, "a", "1"));

    proxy.partition();
    server.expireSessions();
    Deadline deadline = Deadline.after(TIMEOUT);
    assertThatThrownBy(
            () -> {
              while (!deadline.hasPassed()) {
                feed.next(BRIEFLY);
              }
            })
        .isInstanceOf(UnavailableException.class);
    long version = commit(session, "a", "2");
    proxy.heal();

    assertReaches(feed, version);
    assertReaches(feed, commit(session, "a", "3"));
    awaitOneWatch();
  }

  @Test
  void goesOnAfterItsConnectionHasDiedInSilence() throws Exception {
    try (SilencingRelay relay = new SilencingRelay(server.address());
        Storage far =
            Registries.open(
                "zk://127.0.0.1:" + relay.address().getPort() + "/feed",
                Map.of("zk_session_timeout", "4secs"));
        ChangeFeed feed = ((MergedChanges) far).mergedChanges(0)) {
      commit(session, "a", "1");
      assertThat(SilencingRelay.nextVersion(feed)).isEqualTo(1);
      relay.silence();
      commit(session, "a", "2");
      assertThat(SilencingRelay.nextVersion(feed)).isEqualTo(2);
    }
  }

  @Test
  void closingTheFeedOrTheStorageUnblocks() throws Exception {
    ChangeFeed first = after(0);
    assertUnblocks(first, first);
    assertUnblocks(after(0), standby);
  }

  private static void assertUnblocks(ChangeFeed feed, AutoCloseable closed) throws Exception {
    FutureTask<ChangeEvent> next = new FutureTask<>(() -> feed.next(Duration.ofHours(1)));
    Thread thread = new Thread(next);
    thread.start();
    while (thread.isAlive() && thread.getState() != Thread.State.TIMED_WAITING) {
      Thread.yield();
    }
    closed.close();
    assertThatThrownBy(() -> next.get(TIMEOUT.toSeconds(), TimeUnit.SECONDS))
        .hasCauseInstanceOf(ClosedException.class);
  }
}
