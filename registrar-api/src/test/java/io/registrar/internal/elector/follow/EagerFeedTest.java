package io.registrar.internal.elector.follow;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.registrar.fixture.junit.Ids;
import io.registrar.spi.Batch;
import io.registrar.spi.ChangeEvent;
import io.registrar.spi.ChangeFeed;
import io.registrar.spi.ClosedException;
import io.registrar.spi.DamagedException;
import io.registrar.spi.Header;
import io.registrar.spi.RecordKey;
import io.registrar.spi.StorageException;
import io.registrar.spi.UnavailableException;
import io.registrar.spi.support.Deadline;
import io.registrar.spi.support.Uninterruptibly;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Reading ahead changes when a feed is read, and nothing that it tells. */
class EagerFeedTest {
  private static final Duration PATIENCE = Duration.ofMinutes(1);

  private final Source source = new Source();
  @AutoClose private final ChangeFeed feed = EagerFeed.start(source);

  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3, 4, 5, 6, 7, 8})
  void anyCommitsBecomeOneStepWithTheSameResult(long seed) throws Exception {
    Random random = new Random(seed);
    Map<RecordKey, Byte> expected = new HashMap<>(Map.of(key(0), (byte) 0, key(1), (byte) 0));
    Map<RecordKey, Byte> copy = new HashMap<>(expected);
    int commits = 1 + random.nextInt(200);
    for (int version = 1; version <= commits; version++) {
      Batch.Builder batch = Batch.of(Header.of(new byte[] {(byte) version}));
      for (int id : random.ints(1 + random.nextInt(4), 0, 10).distinct().toArray()) {
        batch =
            random.nextBoolean()
                ? batch.delete(key(id))
                : batch.put(key(id), new byte[] {(byte) version});
      }
      apply(batch.build(), expected);
      source.answer(new ChangeEvent.Committed(version, version / 7, batch.build()));
    }
    ChangeEvent gap = new ChangeEvent.StartFromSnapshot(commits + 5);
    source.answer(gap);
    source.answer(gap);
    awaitEndOfThread();

    ChangeEvent.Committed step = (ChangeEvent.Committed) feed.next(PATIENCE);

    apply(step.batch(), copy);
    assertThat(copy).isEqualTo(expected);
    assertThat(step.version()).isEqualTo(commits);
    assertThat(step.epoch()).isEqualTo(commits / 7);
    assertThat(step.batch().header()).isEqualTo(Header.of(new byte[] {(byte) commits}));
    assertThat(feed.next(PATIENCE)).isEqualTo(gap);
  }

  @Test
  void anOutageIsWaitedOutAndAFailureComesAfterTheCommitsBeforeIt() throws Exception {
    DamagedException damage = new DamagedException("damage");
    source.fail(new UnavailableException("outage"));
    source.answer(commit(1));
    source.fail(damage);
    awaitEndOfThread();

    assertThat(((ChangeEvent.Committed) feed.next(PATIENCE)).version()).isOne();
    assertThatThrownBy(() -> feed.next(PATIENCE)).isSameAs(damage);
  }

  @Test
  void anUncheckedExceptionReachesTheCaller() {
    RuntimeException bug = new IllegalStateException("bug");
    source.answers.add(
        () -> {
          throw bug;
        });

    assertThatThrownBy(() -> feed.next(PATIENCE)).isSameAs(bug);
  }

  @Test
  void theThreadEndsWhenTheCallerHasCaughtUp() throws Exception {
    assertThat(feed.next(Duration.ofMillis(1))).isInstanceOf(ChangeEvent.Quiet.class);
    source.answer(commit(1));
    source.answer(commit(2));
    awaitEndOfThread();

    assertThat(((ChangeEvent.Committed) feed.next(PATIENCE)).version()).isOne();
    assertThat(((ChangeEvent.Committed) feed.next(PATIENCE)).version()).isEqualTo(2);
  }

  @Test
  void closingEndsTheThread() throws Exception {
    feed.close();

    awaitEndOfThread();
    assertThatThrownBy(() -> feed.next(PATIENCE)).isInstanceOf(ClosedException.class);
  }

  private void awaitEndOfThread() throws Exception {
    Thread thread = source.firstCaller.get(PATIENCE.toSeconds(), TimeUnit.SECONDS);
    assertThat(Uninterruptibly.join(Deadline.after(PATIENCE), thread)).isTrue();
  }

  private static RecordKey key(int id) {
    return new RecordKey("note", Ids.of(id));
  }

  private static ChangeEvent commit(long version) {
    return new ChangeEvent.Committed(version, 1, Batch.of(Header.EMPTY).delete(key(0)).build());
  }

  private static void apply(Batch batch, Map<RecordKey, Byte> records) {
    batch.deletes().forEach(records::remove);
    batch.puts().forEach(put -> records.put(put.key(), put.value()[0]));
  }

  private interface Answer {
    ChangeEvent get() throws StorageException;
  }

  /** Waits for each answer, however long it takes. */
  private static final class Source implements ChangeFeed {
    final BlockingQueue<Answer> answers = new LinkedBlockingQueue<>();
    final CompletableFuture<Thread> firstCaller = new CompletableFuture<>();

    void answer(ChangeEvent event) {
      answers.add(() -> event);
    }

    void fail(StorageException failure) {
      answers.add(
          () -> {
            throw failure;
          });
    }

    @Override
    public ChangeEvent next(Duration timeout) throws StorageException {
      firstCaller.complete(Thread.currentThread());
      try {
        return answers.take().get();
      } catch (InterruptedException e) {
        throw new AssertionError(e);
      }
    }

    @Override
    public void close() {
      fail(new ClosedException("closed"));
    }
  }
}
