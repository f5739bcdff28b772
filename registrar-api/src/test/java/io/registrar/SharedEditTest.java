package io.registrar;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Named.named;

import io.registrar.record.Codec;
import io.registrar.record.RecordType;
import io.registrar.spi.Batch;
import io.registrar.spi.Header;
import io.registrar.spi.RecordKey;
import io.registrar.testing.TestRegistrar;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntConsumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** An operation is stored whole or not at all, whichever threads use its edit. */
class SharedEditTest {
  record Job(String id) {}

  private static final RecordType<Job> JOB = RecordType.json("job", Job.class, Job::id);
  private static final int THREADS = 4;
  private static final int EACH = 1_000;

  private static void onSeveralThreads(IntConsumer step) {
    List<CompletableFuture<Void>> all =
        IntStream.range(0, THREADS)
            .mapToObj(n -> onAThread(() -> IntStream.range(n * EACH, (n + 1) * EACH).forEach(step)))
            .toList();
    all.forEach(CompletableFuture::join);
  }

  private static CompletableFuture<Void> onAThread(Runnable task) {
    return CompletableFuture.runAsync(task, it -> new Thread(it, "sharing").start());
  }

  private static long putWithToken(RegistryEdit edit, String id) {
    try {
      edit.put(JOB, new Job(id));
      return edit.fencingToken();
    } catch (Refusal e) {
      throw new AssertionError(e);
    }
  }

  @Test
  void theChangesOfAllThreadsAreStored() {
    var tokens = new ConcurrentLinkedQueue<Long>();
    try (TestRegistrar test = TestRegistrar.of(JOB)) {
      test.apply(
          edit -> {
            onSeveralThreads(n -> tokens.add(putWithToken(edit, "job-" + n)));
            return true;
          });
      test.failOver();
      assertThat(test.registry().all(JOB).count()).isEqualTo(THREADS * EACH);
      assertThat(tokens.stream().distinct().count()).isEqualTo(THREADS * EACH);
    }
  }

  /** While one thread is inside a codec, no change of another may come between. */
  @ParameterizedTest
  @MethodSource("changes")
  void aChangeWaitsForAPutThatIsUnderWay(Operation<?> change) {
    CountDownLatch encoding = new CountDownLatch(1);
    CompletableFuture<Void> mayGoOn = new CompletableFuture<>();
    RecordType<String> slow =
        RecordType.of(
            "slow",
            new Codec<String>() {
              @Override
              public String decode(byte[] bytes) {
                return new String(bytes, UTF_8);
              }

              @Override
              public byte[] encode(String value, byte @Nullable [] previous) {
                encoding.countDown();
                mayGoOn.join();
                return value.getBytes(UTF_8);
              }
            },
            value -> value);
    try (TestRegistrar test = TestRegistrar.of(JOB, slow)) {
      test.apply(edit -> putWithToken(edit, "old"));
      boolean waited =
          test.apply(
              edit -> {
                var putting = new FutureTask<>(() -> step(it -> it.put(slow, "a")).perform(edit));
                new Thread(putting, "putting").start();
                await().pollInterval(Duration.ofMillis(2)).until(() -> encoding.getCount() == 0);
                var changing = new FutureTask<>(() -> change.perform(edit));
                Thread other = new Thread(changing, "changing");
                other.start();
                await()
                    .pollInterval(Duration.ofMillis(2))
                    .until(() -> changing.isDone() || other.getState() == Thread.State.WAITING);
                boolean waits = !changing.isDone();
                mayGoOn.complete(null);
                await()
                    .pollInterval(Duration.ofMillis(2))
                    .until(() -> putting.isDone() && changing.isDone());
                return waits;
              });
      assertThat(waited).isTrue();
      List<Job> led = test.registry().all(JOB).toList();
      test.failOver();
      assertThat(test.registry().all(JOB)).containsExactlyElementsOf(led);
      assertThat(test.registry().get(slow, "a")).isPresent();
    }
  }

  static Stream<Named<Operation<?>>> changes() {
    return Stream.of(
        named("put", step(edit -> edit.put(JOB, new Job("new")))),
        named("remove", step(edit -> edit.remove(JOB, "old"))),
        named("takeBack", step(edit -> edit.takeBack(JOB, "none"))),
        named("audit", step(edit -> edit.audit("done", JOB, "old", ""))),
        named("decision", step(edit -> edit.decision("done", JOB, "old", ""))),
        named("fencingToken", step(RegistryEdit::fencingToken)),
        named("keepNotes", step(RegistryEdit::keepNotes)));
  }

  private interface Step {
    void take(RegistryEdit edit) throws Refusal;
  }

  private static Operation<?> step(Step step) {
    return edit -> {
      step.take(edit);
      return true;
    };
  }

  @Test
  void aPutThatRacesWithTheEndIsStoredOrThrows() {
    try (TestRegistrar test = TestRegistrar.of(JOB)) {
      AtomicInteger returned = new AtomicInteger();
      for (int round = 0; round < 50; round++) {
        CountDownLatch begun = new CountDownLatch(1);
        CompletableFuture<Void> racer =
            test.apply(
                edit -> {
                  CompletableFuture<Void> putting =
                      onAThread(
                          () -> {
                            for (int i = 0; i < 30_000; i++) {
                              begun.countDown();
                              try {
                                edit.put(JOB, new Job("job-" + returned.get()));
                              } catch (Refusal | IllegalStateException ended) {
                                return;
                              }
                              returned.incrementAndGet();
                            }
                          });
                  while (begun.getCount() > 0) {
                    Thread.onSpinWait();
                  }
                  return putting;
                });
        racer.join();
      }
      test.failOver();
      assertThat(test.registry().all(JOB).count()).isEqualTo(returned.get());
    }
  }

  @Test
  void everyChangeThrowsAfterTheEnd() {
    try (TestRegistrar test = TestRegistrar.of(JOB)) {
      RegistryEdit ended = test.apply(edit -> edit);
      assertThatIllegalStateException().isThrownBy(() -> ended.put(JOB, new Job("a")));
      assertThatIllegalStateException().isThrownBy(() -> ended.remove(JOB, "a"));
      assertThatIllegalStateException().isThrownBy(() -> ended.takeBack(JOB, "a"));
      assertThatIllegalStateException().isThrownBy(() -> ended.audit("done", JOB, "a", ""));
      assertThatIllegalStateException().isThrownBy(() -> ended.decision("done", JOB, "a", ""));
      assertThatIllegalStateException().isThrownBy(ended::fencingToken);
      assertThatIllegalStateException().isThrownBy(ended::keepNotes);
    }
  }

  /** An id function that changes its answer stands for another thread that changes the value. */
  @Test
  void aValueWhoseIdChangesAtAnyMomentOfItsPutLeavesTheRegistryWhole() {
    for (int calls = 1; calls < 6; calls++) {
      AtomicInteger left = new AtomicInteger(calls);
      Job shared = new Job("a");
      @SuppressWarnings("ReferenceEquality")
      RecordType<Job> type =
          RecordType.json(
              "job",
              Job.class,
              job -> job == shared && left.getAndDecrement() <= 0 ? "b" : job.id());
      try (TestRegistrar test = TestRegistrar.of(type)) {
        test.perform(
            edit -> {
              edit.put(type, shared);
              return true;
            });
        List<Job> led = test.registry().all(type).toList();
        test.failOver();
        assertThat(test.registry().all(type)).containsExactlyElementsOf(led);
      }
    }
  }

  static final class Folder {
    public String name = "a";
    public Folder parent = this;

    String path() {
      return (parent == null ? "" : parent.path()) + "/" + name;
    }
  }

  @Test
  void aValueWhoseIdHasNoEndIsRefusedAndTheWriterGoesOn() {
    RecordType<Folder> type = RecordType.json("folder", Folder.class, Folder::path);
    try (TestRegistrar test = TestRegistrar.of(type, JOB)) {
      Outcome<Boolean> outcome =
          test.perform(
              edit -> {
                edit.put(type, new Folder());
                return true;
              });

      assertThat(outcome)
          .isInstanceOfSatisfying(
              Outcome.Refused.class, it -> assertThat(it.reason()).contains("contains itself"));
      test.apply(edit -> putWithToken(edit, "later"));
      assertThat(test.registry().get(JOB, "later")).isPresent();
    }
  }

  @Test
  void aBatchKeepsTheChangesOfAllThreads() {
    Batch.Builder batch = Batch.of(Header.EMPTY);
    onSeveralThreads(n -> batch.put(new RecordKey("job", "job-" + n), new byte[1]));
    assertThat(batch.build().keys()).isEqualTo(THREADS * EACH);
  }
}
