package io.registrar.internal.elector.follow;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.registrar.Registrar;
import io.registrar.RegistrarOptions;
import io.registrar.RegistryReader;
import io.registrar.internal.elector.follow.CatchUpReadsTest.Note;
import io.registrar.internal.elector.standing.Standing;
import io.registrar.internal.elector.standing.StandingCell;
import io.registrar.internal.registrar.calls.ForeignCalls;
import io.registrar.internal.registrar.header.HeaderLineage;
import io.registrar.internal.registrar.header.StoredRegistry;
import io.registrar.internal.registrar.recovery.RegistrarSetup;
import io.registrar.internal.registrar.recovery.VerifyingReader;
import io.registrar.internal.registrar.watch.LatestRegistry.State;
import io.registrar.internal.registrar.watch.Lineage;
import io.registrar.memory.SharedMemory;
import io.registrar.record.MasterInfo;
import io.registrar.record.Records;
import io.registrar.record.Registry;
import io.registrar.spi.Capability;
import io.registrar.spi.ChangeFeed;
import io.registrar.spi.HeadLookup;
import io.registrar.spi.Snapshot;
import io.registrar.spi.Storage;
import io.registrar.spi.StorageException;
import io.registrar.spi.UnavailableException;
import io.registrar.spi.support.Deadline;
import io.registrar.testing.ForwardingStorage;
import java.time.Clock;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** No reader answers from a copy that is not the storage's state, or understates a copy's age. */
class StaleCopyTest {
  private static final Duration LONG = Duration.ofMinutes(1);
  private static final RegistrarOptions OPTIONS =
      RegistrarOptions.leading(new MasterInfo("m", "", "", ""))
          .trustedClock(Clock.systemUTC()) // so that it commits nothing of its own
          .build();

  /** How the copy differs from the storage. Each differs in one way only. */
  enum Copy {
    SAME,
    EARLIER_VERSION,
    LATER_VERSION,
    OTHER_RECORDS
  }

  enum Reader {
    CURRENT_READ,
    COPY,
    STANDBYS_REFRESH,
    READ_AFTER,
    CLOSED_FOLLOWER
  }

  private final SharedMemory memory = new SharedMemory();
  private final SharedMemory link = memory.link();
  private final StandingCell standing = new StandingCell(new Standing.Rules(Duration.ZERO, true));
  private final LocalCopy copy = new LocalCopy(standing);
  private final RegistrarSetup setup = copy.setup(OPTIONS, OPTIONS.observer(), new ForeignCalls());
  private volatile long askedAt;
  private Registry stored;

  @BeforeEach
  void write() throws Exception {
    try (Storage storage = memory.open()) {
      Registrar.recover(storage, OPTIONS).close();
      try (Registrar second = Registrar.recover(storage, OPTIONS)) {
        stored = second.registry();
      }
    }
  }

  @AfterEach
  void close() {
    copy.detach(copy::close);
  }

  static Stream<Arguments> cases() {
    Stream.Builder<Arguments> cases = Stream.builder();
    for (Reader reader : Reader.values()) {
      for (Copy kept : Copy.values()) {
        cases.add(Arguments.of(reader, kept, false)).add(Arguments.of(reader, kept, true));
      }
    }
    return cases.build();
  }

  @ParameterizedTest(name = "{0}, {1}, with a lookup of the head: {2}")
  @MethodSource("cases")
  void everyReaderGivesTheStoragesState(Reader reader, Copy kept, boolean lookup) throws Exception {
    Storage storage = attach(lookup);
    Registry known = keep(kept).registry();

    Registry found =
        switch (reader) {
          case CURRENT_READ -> copy.current(Deadline.after(LONG));
          case COPY -> copy.get().registry();
          case STANDBYS_REFRESH -> {
            copy.standBy(Optional::empty);
            copy.refresh(LONG);
            yield copy.last().orElseThrow().registry();
          }
          case READ_AFTER -> new RegistryReader(storage, OPTIONS).readAfter(known);
          case CLOSED_FOLLOWER -> {
            FeedFollower follower = new FeedFollower(storage, setup, standing);
            follower.close();
            yield follower.read();
          }
        };

    assertThat(found.version()).isEqualTo(stored.version());
    assertThat(found.digest()).isEqualTo(stored.digest());
  }

  /** A record that came and went leaves the digest as it was, so only the version tells. */
  @Test
  void aFollowerWhoseFeedLagsReadsAnew() throws Exception {
    var following = new CompletableFuture<Boolean>();
    var released = new CompletableFuture<Boolean>();
    Storage lagging =
        new Timed() {
          @Override
          public ChangeFeed changes(long afterVersion) throws StorageException {
            following.complete(true);
            released.join();
            return super.changes(afterVersion);
          }
        };
    keep(Copy.EARLIER_VERSION);
    copy.close(); // so that the read does not wait for the feed

    try (FeedFollower follower = new FeedFollower(lagging, setup, standing)) {
      assertThat(following).succeedsWithin(LONG);
      assertThat(follower.read().version()).isEqualTo(stored.version());
    } finally {
      released.complete(true);
    }
  }

  /** A commit may be acknowledged while the answer is on its way. */
  @ParameterizedTest
  @ValueSource(strings = {"check", "read", "read of the head"})
  void aCopyIsAsOldAsTheRequestThatConfirmedIt(String how) throws Exception {
    VerifyingReader reader = new VerifyingReader(attach(!how.equals("read")), setup);
    keep(Copy.SAME);
    long before = System.nanoTime();

    if (how.equals("check")) {
      reader.check();
    } else {
      copy.get();
    }

    long currentAt = copy.last().orElseThrow().currentAt();
    assertThat(currentAt - before).as("it was confirmed").isNotNegative();
    assertThat(askedAt - currentAt).as("as of a time before the request").isNotNegative();
  }

  @ParameterizedTest
  @EnumSource(names = "SAME", mode = EnumSource.Mode.EXCLUDE)
  void anotherHeadMakesACopyNoYounger(Copy kept) throws Exception {
    VerifyingReader reader = new VerifyingReader(attach(true), setup);
    State before = keep(kept);
    reader.check();
    assertThat(copy.last()).contains(before);
  }

  @Test
  void anOutageMakesACopyNoYoungerAndEndsCurrentReads() throws Exception {
    attach(true);
    State before = keep(Copy.SAME);
    link.cutOff();
    assertThat(copy.get()).isEqualTo(before);
    assertThatThrownBy(() -> copy.current(Deadline.after(LONG)))
        .isInstanceOf(UnavailableException.class);
  }

  /** It may be a storage that the registry has left. */
  @Test
  void aStorageThatWasDetachedIsNotAsked() throws Exception {
    attach(true);
    copy.detach(() -> {});
    assertThatThrownBy(() -> copy.current(Deadline.after(LONG)))
        .hasMessageContaining("the storage is not open");
  }

  private State keep(Copy kind) throws StorageException {
    long version =
        switch (kind) {
          case EARLIER_VERSION -> stored.version() - 1;
          case LATER_VERSION -> stored.version() + 1;
          default -> stored.version();
        };
    Records records =
        kind == Copy.OTHER_RECORDS
            ? stored.records().with(Note.TYPE, new Note("other"))
            : stored.records();
    try (Storage storage = memory.open()) {
      Lineage lineage = HeaderLineage.of(StoredRegistry.head(storage, LONG).header());
      copy.latest().read(copy.latest().mark(), new Registry(version, 1, records), lineage);
    }
    return copy.last().orElseThrow();
  }

  private Storage attach(boolean lookup) throws StorageException {
    Storage storage = lookup ? new WithLookup() : new Timed();
    copy.attach(storage, setup);
    return storage;
  }

  /** Offers no feed, and notes when it was last asked. */
  private class Timed extends ForwardingStorage {
    Timed() throws StorageException {
      super(link.open());
    }

    @Override
    public Set<Capability> capabilities() {
      return Set.of();
    }

    @Override
    public Snapshot read(Duration timeout) throws StorageException {
      askedAt = System.nanoTime();
      return super.read(timeout);
    }
  }

  private final class WithLookup extends Timed implements HeadLookup {
    WithLookup() throws StorageException {}

    @Override
    public Head readHead(Duration timeout) throws StorageException {
      try (Snapshot snapshot = read(timeout)) {
        return StoredRegistry.head(snapshot);
      }
    }
  }
}
