package io.registrar.jdbc;

import static io.registrar.jdbc.TestDatabase.TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;

import io.registrar.Registrar;
import io.registrar.RegistrarObserver;
import io.registrar.RegistrarOptions;
import io.registrar.fixture.sql.MySqlServer;
import io.registrar.internal.elector.follow.FeedFollower;
import io.registrar.internal.elector.follow.LocalCopy;
import io.registrar.internal.elector.standing.Standing;
import io.registrar.internal.elector.standing.StandingCell;
import io.registrar.internal.registrar.calls.ForeignCalls;
import io.registrar.record.Codec;
import io.registrar.record.MasterInfo;
import io.registrar.record.RecordType;
import io.registrar.spi.ChangeEvent;
import io.registrar.spi.ChangeFeed;
import io.registrar.spi.MergedChanges;
import io.registrar.spi.Snapshot;
import io.registrar.spi.Storage;
import io.registrar.spi.StorageException;
import io.registrar.tck.fault.Deadline;
import io.registrar.testing.ForwardingStorage;
import java.sql.Connection;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** One read gives a standby its copy, though the journal has moved on when the read ends. */
@Tag("slow")
class StandbyUnderLoadTest {
  record Note(String id) {}

  private static final RecordType<Note> NOTE = RecordType.json("note", Note.class, Note::id);

  private final CompletableFuture<Void> decoding = new CompletableFuture<>();
  private final CompletableFuture<Void> mayDecode = new CompletableFuture<>();

  @Test
  void onPostgresWithTheSmallestPool() throws Exception {
    TestDatabase database = TestDatabase.fresh();
    try (Storage leading = database.open();
        Observed following = new Observed(database.open(Map.of("jdbc_pool_size", "2")));
        Connection admin = database.server().connect(database.name())) {
      readsOnce(leading, following, admin);
    }
  }

  @Test
  void onMariaDb() throws Exception {
    MySqlServer server = MySqlServer.shared(MySqlServer.Flavour.MARIADB);
    String database = server.createDatabase();
    try (Storage leading = server.open(server.url(database));
        Observed following = new Observed(server.open(server.url(database)));
        Connection admin = server.connect(database)) {
      readsOnce(leading, following, admin);
    }
  }

  private void readsOnce(Storage leading, Observed following, Connection admin) throws Exception {
    RecordType<Note> slow = RecordType.of("note", new SlowCodec(), Note::id);
    try (Registrar leader = Registrar.recover(leading, options("leader", NOTE));
        Statement statement = admin.createStatement()) {
      put(leader, "before");
      try (FeedFollower warm = follow(following, options("standby", slow))) {
        Deadline.after(TIMEOUT).await("the standby decodes", decoding::isDone);
        long during = put(leader, "during");
        Deadline.after(TIMEOUT).await("the feed is read", () -> following.told == during);
        statement.execute("delete from registrar_journal"); // as a turn of the ring would
        long after = put(leader, "after");
        mayDecode.complete(null);

        Deadline.after(TIMEOUT)
            .await(
                "the standby follows",
                () -> warm.followed().filter(copy -> copy.version() == after).isPresent());
        assertThat(following.reads).hasValue(1);
      }
    } finally {
      mayDecode.complete(null);
    }
  }

  private final class SlowCodec implements Codec<Note> {
    @Override
    public Note decode(byte[] bytes) {
      decoding.complete(null);
      mayDecode.join();
      return NOTE.codec().decode(bytes);
    }

    @Override
    public byte[] encode(Note note, byte @Nullable [] previous) {
      return NOTE.codec().encode(note, previous);
    }
  }

  private static long put(Registrar leader, String id) throws Exception {
    leader
        .applyAndWait(
            edit -> {
              edit.put(NOTE, new Note(id));
              return id;
            })
        .result();
    return leader.registry().version();
  }

  private static FeedFollower follow(Storage storage, RegistrarOptions options) {
    StandingCell standing = new StandingCell(new Standing.Rules(Duration.ZERO, false));
    var setup = new LocalCopy(standing).setup(options, RegistrarObserver.NONE, new ForeignCalls());
    return new FeedFollower(storage, setup, standing);
  }

  private static RegistrarOptions options(String id, RecordType<Note> type) {
    return RegistrarOptions.leading(new MasterInfo(id, "h", "http://" + id, "1"))
        .types(List.of(type))
        .build();
  }

  /** Counts the reads, and knows how far the feed was read. */
  private static final class Observed extends ForwardingStorage implements MergedChanges {
    private final MergedChanges changes;
    private final AtomicInteger reads = new AtomicInteger();
    private volatile long told;

    Observed(Storage storage) {
      super(storage);
      changes = (MergedChanges) storage;
    }

    @Override
    public Snapshot read(Duration timeout) throws StorageException {
      reads.incrementAndGet();
      return super.read(timeout);
    }

    @Override
    public ChangeFeed mergedChanges(long afterVersion) throws StorageException {
      ChangeFeed feed = changes.mergedChanges(afterVersion);
      return new ChangeFeed() {
        @Override
        public ChangeEvent next(Duration timeout) throws StorageException {
          ChangeEvent event = feed.next(timeout);
          if (event instanceof ChangeEvent.Committed step) {
            told = step.version();
          }
          return event;
        }

        @Override
        public void close() {
          feed.close();
        }
      };
    }
  }
}
