package io.registrar.zookeeper;

import static org.assertj.core.api.Assertions.assertThat;

import io.registrar.fixture.zookeeper.EmbeddedServer;
import io.registrar.spi.Batch;
import io.registrar.spi.ChangeFeed;
import io.registrar.spi.MergedChanges;
import io.registrar.spi.RecordKey;
import io.registrar.spi.Snapshot;
import io.registrar.spi.Storage;
import io.registrar.spi.StorageException;
import io.registrar.spi.StorageSession;
import io.registrar.spi.StoredRecord;
import io.registrar.tck.fault.Deadline;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.IntFunction;
import org.apache.zookeeper.ZooDefs.OpCode;

/**
 * A registry where a commit comes before every single request of a reader, so that no two of its
 * requests see the same version.
 */
final class CommitsBetween implements AutoCloseable {
  /** After so many the commits stop, and a read that could not end without that has failed. */
  private static final int MOST = 200;

  private static final String PATH = "/between";

  private final EmbeddedServer server;
  private final Storage writing;
  private final StorageSession session;
  private final Storage reading;
  private final long readersSession;
  private final Map<Long, Map<String, String>> states = new TreeMap<>();
  private Map<String, String> state = new TreeMap<>();
  private long version;

  private CommitsBetween(
      EmbeddedServer server,
      Storage writing,
      StorageSession session,
      Storage reading,
      long readersSession) {
    this.server = server;
    this.writing = writing;
    this.session = session;
    this.reading = reading;
    this.readersSession = readersSession;
  }

  static CommitsBetween start(Path directory) throws Exception {
    EmbeddedServer server = EmbeddedServer.start(directory, 0, Duration.ofMinutes(5));
    String address = "zk://" + server.connectString() + PATH;
    Storage writing = Registries.open(address);
    StorageSession session = Registries.lead(writing);
    Set<Long> others = server.sessions();
    // The server holds a request of the reader for hundreds of commits. On a busy machine that
    // outlasts a usual session, and the reader would rightly connect and begin again.
    Storage reading = Registries.open(address, Map.of("zk_session_timeout", "5mins"));
    Set<Long> readers = new HashSet<>(server.sessions());
    readers.removeAll(others);
    return new CommitsBetween(
        server, writing, session, reading, readers.stream().findAny().orElseThrow());
  }

  /** Commits, and remembers what the registry holds from then on. */
  synchronized void commit(Batch batch) throws StorageException {
    version = session.commit(batch, Registries.TIMEOUT);
    state = new TreeMap<>(state);
    for (StoredRecord put : batch.puts()) {
      state.put(put.key().id(), new String(put.value(), StandardCharsets.UTF_8));
    }
    for (RecordKey key : batch.deletes()) {
      state.remove(key.id());
    }
    states.put(version, state);
  }

  private synchronized long version() {
    return version;
  }

  private synchronized Map<String, String> stateOf(long some) {
    return Objects.requireNonNull(states.get(some), () -> "no commit made version " + some);
  }

  /** A read, and then a feed, ends beside commits and gives exactly one version of that time. */
  void readBeside(IntFunction<Batch> commits) throws Exception {
    long before = version();
    AtomicInteger made = new AtomicInteger();
    AtomicReference<Exception> failure = new AtomicReference<>();
    server.beforeEachMultiOf(
        readersSession,
        () -> {
          try {
            if (made.get() < MOST) {
              commit(commits.apply(made.incrementAndGet()));
            }
          } catch (StorageException | RuntimeException e) {
            // It would end the reader's connection.
            failure.compareAndSet(null, e);
          }
        });
    try (Snapshot snapshot = reading.read(Registries.TIMEOUT)) {
      assertThat(failure.get()).as("a commit beside the read failed").isNull();
      assertThat(made).as("commits beside the read").hasValueBetween(1, MOST - 1);
      assertThat(snapshot.version()).isBetween(before, version());
      assertThat(Registries.drain(snapshot))
          .as("version %d", snapshot.version())
          .isEqualTo(stateOf(snapshot.version()));
      Map<String, String> copy = new TreeMap<>(stateOf(snapshot.version()));
      try (ChangeFeed feed = ((MergedChanges) reading).mergedChanges(snapshot.version())) {
        for (int step = 0; step < 3; step++) {
          made.set(made.get() % (MOST / 2));
          long reached = Registries.apply(feed.next(Registries.TIMEOUT), copy);
          assertThat(made).as("commits beside the feed").hasValueLessThan(MOST);
          assertThat(copy).as("followed to version %d", reached).isEqualTo(stateOf(reached));
        }
      }
      assertThat(failure.get()).as("a commit beside the feed failed").isNull();
    }
  }

  /** What happens before a request of the reader. */
  interface Interlude {
    /**
     * @param request 1 for the first that lists records
     */
    void before(int request) throws StorageException;
  }

  /**
   * A read gives exactly one version, from which a feed reaches the latest.
   *
   * @return how often the read began
   */
  int readAround(Interlude interlude) throws Exception {
    AtomicInteger attempts = new AtomicInteger();
    AtomicInteger requests = new AtomicInteger();
    AtomicReference<Exception> failure = new AtomicReference<>();
    server.beforeEachMultiOf(
        readersSession,
        type -> {
          try {
            if (type == OpCode.multi) { // an attempt begins by confirming the head with a quorum
              attempts.incrementAndGet();
            } else if (attempts.get() > 0) {
              interlude.before(requests.incrementAndGet());
            }
          } catch (StorageException | RuntimeException e) {
            failure.compareAndSet(null, e);
          }
        });
    try (Snapshot snapshot = reading.read(Registries.TIMEOUT.multipliedBy(3))) {
      server.beforeEachMultiOf(readersSession, () -> {});
      assertThat(failure.get()).as("a commit beside the read failed").isNull();
      Map<String, String> copy = Registries.drain(snapshot);
      assertThat(copy).as("version %d", snapshot.version()).isEqualTo(stateOf(snapshot.version()));
      Deadline.after(Registries.TIMEOUT)
          .await("the read has no watch left", () -> server.watches() == 0);
      try (ChangeFeed feed = ((MergedChanges) reading).mergedChanges(snapshot.version())) {
        for (long reached = snapshot.version(); reached < version(); ) {
          reached = Registries.apply(feed.next(Registries.TIMEOUT), copy);
        }
      }
      assertThat(copy).isEqualTo(stateOf(version()));
    }
    return attempts.get();
  }

  void disconnectReader() {
    server.disconnect(readersSession);
  }

  @Override
  public void close() throws StorageException {
    reading.close();
    session.close();
    writing.close();
    server.close();
  }
}
