package io.registrar.internal.elector.follow;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.registrar.internal.base.thread.Daemons;
import io.registrar.spi.UnavailableException;
import io.registrar.spi.support.Deadline;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.FutureTask;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class CoalescedCallTest {
  private static final Duration LONG = Duration.ofSeconds(30);

  private final AtomicInteger asked = new AtomicInteger();
  private final Semaphore answers = new Semaphore(0);
  private volatile int failing;
  private final CoalescedCall<Integer> question =
      new CoalescedCall<>(
          deadline -> {
            int number = asked.incrementAndGet();
            answers.acquire();
            if (number == failing) {
              throw new UnavailableException("no answer");
            }
            return number;
          });

  /** Returns when the caller waits. */
  private FutureTask<Integer> call() {
    FutureTask<Integer> call = new FutureTask<>(() -> question.answer(Deadline.after(LONG)));
    Thread thread = Daemons.start("caller", call);
    await().until(() -> thread.getState().name().endsWith("WAITING"));
    return call;
  }

  @Test
  void thoseWhoComeDuringAQuestionShareTheNextOne() throws Exception {
    List<FutureTask<Integer>> calls = List.of(call(), call(), call(), call());
    answers.release(10);
    assertThat(calls).map(FutureTask::get).containsExactly(1, 2, 2, 2);
  }

  @Test
  void whenAnAskerFailsTheOthersAskAgain() throws Exception {
    failing = 2;
    List<FutureTask<Integer>> calls = List.of(call(), call(), call());
    answers.release(10);
    assertThatThrownBy(calls.get(1)::get).hasMessageContaining("no answer");
    assertThat(calls.get(2).get()).isEqualTo(3);
  }

  @Test
  void aCallerGivesUpInTimeAndLeavesNobodyWaiting() throws Exception {
    call();
    assertThatThrownBy(() -> question.answer(Deadline.after(Duration.ofMillis(10))))
        .isInstanceOf(UnavailableException.class);
    FutureTask<Integer> later = call();
    answers.release(10);
    assertThat(later.get()).isEqualTo(2);
  }
}
