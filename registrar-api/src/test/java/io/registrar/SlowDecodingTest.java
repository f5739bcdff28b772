package io.registrar;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.registrar.internal.elector.follow.FeedFollower;
import io.registrar.internal.elector.follow.LocalCopy;
import io.registrar.internal.elector.standing.Standing;
import io.registrar.internal.elector.standing.StandingCell;
import io.registrar.internal.registrar.calls.ForeignCalls;
import io.registrar.record.Codec;
import io.registrar.record.MasterInfo;
import io.registrar.record.RecordType;
import io.registrar.spi.Storage;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.concurrent.Callable;
import java.util.concurrent.Semaphore;
import org.awaitility.Awaitility;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** One read gives a standby its copy, though the storage forgets commits while it decodes. */
class SlowDecodingTest {
  private static final RecordType<String> NOTE = notes(() -> {});

  private final Semaphore decodable = new Semaphore(0);
  private final RecordType<String> slowNote = notes(decodable::acquireUninterruptibly);

  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3, 4, 5})
  void whileDecodingTheRecordsAndThenTheirChanges(long seed) throws Exception {
    Random random = new Random(seed);
    try (FollowedStorage storage = new FollowedStorage();
        Registrar leader = Registrar.recover(storage, options("leader", NOTE))) {
      put(leader, "first=1");
      int readsBefore = storage.reads.get();
      try (FeedFollower warm = follow(storage, options("standby", slowNote))) {
        await("it decodes the records", decodable::hasQueuedThreads);
        commitAndForget(leader, storage, random);
        decodable.release();
        await("it has a copy", () -> warm.followed().isPresent());
        await("it decodes the changes", decodable::hasQueuedThreads);
        commitAndForget(leader, storage, random);
        decodable.release(1_000_000);

        for (int i = 0; i < 3; i++) {
          long version = leader.registry().version();
          await(
              "it follows",
              () -> warm.followed().filter(it -> it.version() == version).isPresent());
          assertThat(warm.followed().orElseThrow().all(slowNote))
              .containsExactlyElementsOf(leader.registry().all(NOTE).toList());
          put(leader, "later=" + i);
        }
        assertThat(storage.reads.get() - readsBefore).as("reads").isOne();
      }
    } finally {
      decodable.release(1_000_000);
    }
  }

  private static void commitAndForget(Registrar leader, FollowedStorage storage, Random random)
      throws Exception {
    for (int left = random.nextInt(60); left > 0; left--) {
      String id = "n" + random.nextInt(10);
      if (random.nextInt(3) == 0) {
        leader
            .applyAndWait(
                edit -> {
                  edit.remove(NOTE, id);
                  return id;
                })
            .result();
      } else {
        put(leader, id + "=" + random.nextLong());
      }
    }
    put(leader, "last=" + random.nextLong());
    await("the feed is read", () -> storage.lastTold == leader.registry().version());
    storage.forget();
  }

  private static void put(Registrar leader, String note) throws Exception {
    leader
        .applyAndWait(
            edit -> {
              edit.put(NOTE, note);
              return note;
            })
        .result();
  }

  private static void await(String what, Callable<Boolean> condition) {
    Awaitility.await(what)
        .pollInterval(Duration.ofMillis(1))
        .atMost(Duration.ofSeconds(30))
        .until(condition);
  }

  /** Texts such as {@code id=value}. */
  private static RecordType<String> notes(Runnable beforeDecoding) {
    Codec<String> codec =
        new Codec<>() {
          @Override
          public String decode(byte[] bytes) {
            beforeDecoding.run();
            return new String(bytes, UTF_8);
          }

          @Override
          public byte[] encode(String note, byte @Nullable [] previous) {
            return note.getBytes(UTF_8);
          }
        };
    return RecordType.of("note", codec, note -> note.substring(0, note.indexOf('=')));
  }

  private static FeedFollower follow(Storage storage, RegistrarOptions options) {
    StandingCell standing = new StandingCell(new Standing.Rules(Duration.ZERO, false));
    var setup = new LocalCopy(standing).setup(options, RegistrarObserver.NONE, new ForeignCalls());
    return new FeedFollower(storage, setup, standing);
  }

  private static RegistrarOptions options(String id, RecordType<String> type) {
    return RegistrarOptions.leading(new MasterInfo(id, "h", "http://" + id, "1"))
        .types(List.of(type))
        .build();
  }
}
