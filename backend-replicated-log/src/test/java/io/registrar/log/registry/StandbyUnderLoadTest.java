package io.registrar.log.registry;

import static org.assertj.core.api.Assertions.assertThat;

import io.registrar.Registrar;
import io.registrar.RegistrarObserver;
import io.registrar.RegistrarOptions;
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
import io.registrar.spi.Snapshot;
import io.registrar.spi.Storage;
import io.registrar.spi.StorageException;
import io.registrar.tck.StorageTarget;
import io.registrar.tck.fault.Deadline;
import io.registrar.testing.ForwardingStorage;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * One read gives a standby its copy, though its replica has dropped the next commits by its end.
 */
@Tag("slow")
class StandbyUnderLoadTest {
  record Note(String id, String text) {}

  private static final Duration TIMEOUT = Duration.ofSeconds(30);

  private static final RecordType<Note> NOTE = RecordType.json("note", Note.class, Note::id);

  private final CompletableFuture<Void> decoding = new CompletableFuture<>();
  private final CompletableFuture<Void> mayDecode = new CompletableFuture<>();

  @TempDir private Path directory;

  @Test
  void moreBytesAreCommittedThanTheReplicaKeepsForFeeds() throws Exception {
    RecordType<Note> slow = RecordType.of("note", new SlowCodec(), Note::id);
    try (Storage storage = open();
        Registrar leader = Registrar.recover(storage, options("leader", NOTE))) {
      Observed following = new Observed(storage);
      put(leader, "before");
      try (FeedFollower warm = follow(following, options("standby", slow))) {
        Deadline.after(TIMEOUT).await("the standby decodes", decoding::isDone);
        for (int i = 0; i < 10; i++) {
          long version = put(leader, String.valueOf(i).repeat(1_000_000));
          Deadline.after(TIMEOUT).await("the feed is read", () -> following.told == version);
        }
        mayDecode.complete(null);

        Deadline.after(TIMEOUT)
            .await(
                "the standby follows",
                () -> warm.followed().filter(copy -> copy.version() == following.told).isPresent());
        assertThat(following.reads).hasValue(1);
      }
    } finally {
      mayDecode.complete(null);
    }
  }

  private Storage open() throws StorageException {
    return StorageTarget.of(ReplicatedLogStorageProvider.class, directory).open();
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

  private static long put(Registrar leader, String text) throws Exception {
    leader
        .applyAndWait(
            edit -> {
              edit.put(NOTE, new Note("n", text));
              return "";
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
  private static final class Observed extends ForwardingStorage {
    private final AtomicInteger reads = new AtomicInteger();
    private volatile long told;

    Observed(Storage storage) {
      super(storage);
    }

    @Override
    public Snapshot read(Duration timeout) throws StorageException {
      reads.incrementAndGet();
      return super.read(timeout);
    }

    @Override
    public ChangeFeed changes(long afterVersion) throws StorageException {
      ChangeFeed feed = super.changes(afterVersion);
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
