package io.registrar.admin.internal.call;

import static org.assertj.core.api.Assertions.assertThat;

import io.registrar.admin.internal.call.CallBatch.Waiting;
import io.registrar.admin.internal.http.RequestBody;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Flow;
import org.junit.jupiter.api.Test;

class CallBatchTest {
  private static Waiting call(String leader, int bytes) {
    return new Waiting(leader, new byte[bytes], new CompletableFuture<>());
  }

  @Test
  void aBatchHasOneLeaderAndFitsThePortsLimit() {
    int half = RequestBody.MAX_BYTES / 2;
    Waiting left = call("a", half);
    left.reply().cancel(false);
    Queue<Waiting> queue =
        new ArrayDeque<>(
            List.of(call("a", half), left, call("a", half - 3), call("a", 1), call("b", 1)));

    assertThat(CallBatch.take(queue).body().length).isEqualTo(RequestBody.MAX_BYTES);
    assertThat(CallBatch.take(queue).calls()).hasSize(1);
    assertThat(CallBatch.take(queue).leader()).isEqualTo("b");
  }

  @Test
  void aBodyLeavesOnceOrIsWithdrawn() {
    BodyOnce sent = new BodyOnce(new byte[1]);
    assertThat(read(sent)).isCompletedWithValue(1);
    assertThat(read(sent)).isCompletedExceptionally();
    assertThat(sent.withdraw()).isFalse();

    BodyOnce withdrawn = new BodyOnce(new byte[1]);
    assertThat(withdrawn.withdraw()).isTrue();
    assertThat(read(withdrawn)).isCompletedExceptionally();
  }

  private static CompletableFuture<Integer> read(BodyOnce body) {
    CompletableFuture<Integer> bytes = new CompletableFuture<>();
    body.subscribe(
        new Flow.Subscriber<ByteBuffer>() {
          @Override
          public void onSubscribe(Flow.Subscription subscription) {
            subscription.request(1);
          }

          @Override
          public void onNext(ByteBuffer item) {
            bytes.complete(item.remaining());
          }

          @Override
          public void onError(Throwable failure) {
            bytes.completeExceptionally(failure);
          }

          @Override
          public void onComplete() {
            bytes.complete(0);
          }
        });
    return bytes;
  }
}
