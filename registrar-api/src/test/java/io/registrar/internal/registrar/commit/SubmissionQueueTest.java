package io.registrar.internal.registrar.commit;

import static org.assertj.core.api.Assertions.assertThat;

import io.registrar.Principal;
import io.registrar.internal.registrar.calls.ForeignCalls;
import io.registrar.internal.registrar.outcome.WaitPolicy;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
class SubmissionQueueTest {
  private static final long AN_HOUR = Duration.ofHours(1).toNanos();

  private final SubmissionQueue queue = new SubmissionQueue(3);

  @Test
  void isBoundedByQueuedOperations() {
    assertThat(offer()).isTrue();
    assertThat(offer()).isTrue();
    assertThat(offer()).isTrue();
    assertThat(offer()).isFalse();
    assertThat(queue.drain()).hasSize(3);
    assertThat(offer()).isTrue();
  }

  @Test
  void lingersUntilMoreOperationsArrive() throws Exception {
    offer();
    Thread writer = new Thread(() -> queue.awaitAtLeast(2, AN_HOUR));
    writer.start();
    assertThat(writer.isAlive()).as("one is not two").isTrue();
    offer();
    writer.join();
    assertThat(queue.size()).isEqualTo(2);
  }

  @Test
  void lingerTimesOut() {
    offer();
    long start = System.nanoTime();
    queue.awaitAtLeast(2, TimeUnit.MILLISECONDS.toNanos(2));
    assertThat(System.nanoTime() - start).isGreaterThanOrEqualTo(2_000_000);
    assertThat(queue.size()).isEqualTo(1);
  }

  @Test
  void closeEndsLingering() {
    offer();
    queue.close();
    queue.awaitAtLeast(2, AN_HOUR);
    assertThat(queue.await()).as("what waits is still to be taken").isTrue();
    queue.drain();
    assertThat(queue.await()).isFalse();
  }

  @Test
  void aCommitTakesOnNoConfirmationAndNothingBeyondTheCapacity() {
    SubmissionQueue queue = new SubmissionQueue(10);
    PendingOperations pending = new PendingOperations(queue, 10);
    queue.offer(
        new Submission.OfOperation<>(
            edit -> 0, Principal.MASTER, new WaitPolicy(new ForeignCalls())));
    queue.offer(new Submission.OfConfirmation(new WaitPolicy(new ForeignCalls())));
    assertThat(pending.dequeueOperation(10)).isFalse();
    assertThat(pending.dequeueOperation(9)).isTrue();
    assertThat(pending.dequeueOperation(0)).isFalse();
    assertThat(pending.takeConfirmations()).isEmpty();
  }

  private boolean offer() {
    return queue.offer(new Submission.OfConfirmation(new WaitPolicy(new ForeignCalls())));
  }

  @Test
  void aSummonsBeforeTheCloseIsFollowedOnce() {
    SubmissionQueue idle = new SubmissionQueue(1);
    assertThat(idle.summonWriter()).isTrue();
    idle.close();

    assertThat(idle.await()).isTrue();
    assertThat(idle.await()).isFalse();
    assertThat(idle.summonWriter()).as("the writer has left").isFalse();
  }
}
