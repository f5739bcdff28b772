package io.registrar.spi.support;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.registrar.spi.Batch;
import io.registrar.spi.ChangeEvent;
import io.registrar.spi.ClosedException;
import io.registrar.spi.DamagedException;
import io.registrar.spi.Header;
import io.registrar.spi.RecordKey;
import io.registrar.spi.UnavailableException;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.Callable;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class BackgroundFeedTest {
  private static final Duration LONG = Duration.ofSeconds(30);
  private static final ChangeEvent STEP =
      new ChangeEvent.Committed(
          1, 1, Batch.of(Header.EMPTY).delete(new RecordKey("agent", "a")).build());

  private final BlockingQueue<Callable<ChangeEvent>> answers = new LinkedBlockingQueue<>();
  private final AtomicInteger fetches = new AtomicInteger();
  private final BackgroundFeed feed =
      new BackgroundFeed(
          "test-feed",
          "the engine",
          () -> {
            fetches.incrementAndGet();
            return answers.take().call();
          });

  @AfterEach
  void endTheLastFetch() {
    answers.add(ChangeEvent.Quiet::new);
  }

  @Test
  void aStepThatOutlastsACallIsReturnedByALaterOne() throws Exception {
    assertThat(feed.next(Duration.ofMillis(1))).isInstanceOf(ChangeEvent.Quiet.class);
    assertThat(feed.next(Duration.ofMillis(1))).isInstanceOf(ChangeEvent.Quiet.class);
    answers.add(() -> STEP);

    assertThat(feed.next(LONG)).isSameAs(STEP);
    assertThat(fetches).hasValue(1);
  }

  @Test
  void aQuietFetchDoesNotEndTheWait() throws Exception {
    answers.add(ChangeEvent.Quiet::new);
    answers.add(() -> STEP);

    assertThat(feed.next(LONG)).isSameAs(STEP);
  }

  @Test
  void startFromSnapshotIsFinal() throws Exception {
    answers.add(() -> new ChangeEvent.StartFromSnapshot(7));
    answers.add(() -> STEP);

    assertThat(feed.next(LONG)).isEqualTo(new ChangeEvent.StartFromSnapshot(7));
    assertThat(feed.next(LONG)).isEqualTo(new ChangeEvent.StartFromSnapshot(7));
  }

  @Test
  void aFailureIsThrownOnceAndTheNextCallFetchesAgain() throws Exception {
    DamagedException damage = new DamagedException("a wrong checksum");
    answers.add(
        () -> {
          throw damage;
        });
    answers.add(
        () -> {
          throw new IOException("reset");
        });
    answers.add(() -> STEP);

    assertThatThrownBy(() -> feed.next(LONG)).isSameAs(damage);
    assertThatThrownBy(() -> feed.next(LONG))
        .isInstanceOf(UnavailableException.class)
        .hasMessageContainingAll("the engine", "reset");
    assertThat(feed.next(LONG)).isSameAs(STEP);
  }

  @Test
  void closingEndsAWaitWhileTheFetchGoesOn() {
    answers.add(
        () -> {
          feed.close();
          return answers.take().call();
        });

    assertThatThrownBy(() -> feed.next(LONG)).isInstanceOf(ClosedException.class);
    assertThatThrownBy(() -> feed.next(LONG)).isInstanceOf(ClosedException.class);
  }
}
