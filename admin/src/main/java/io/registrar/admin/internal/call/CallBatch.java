package io.registrar.admin.internal.call;

import com.fasterxml.jackson.core.JsonProcessingException;
import io.registrar.admin.internal.http.RequestBody;
import io.registrar.internal.elector.named.CallMessage;
import io.registrar.internal.elector.named.CallMessage.Reply;
import io.registrar.internal.elector.named.CallMessage.Status;
import java.io.ByteArrayOutputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** The calls of one request: all for one leader, and within the port's limit for a body. */
record CallBatch(String leader, List<Waiting> calls) {
  /** A caller that gives up completes the reply itself. */
  record Waiting(String leader, byte[] json, CompletableFuture<Reply> reply) {
    /** No call; it only has the leader's port tried again. */
    static Waiting check(String leader) {
      Reply silence = Reply.of(Status.NOT_DONE, "the leader has not answered");
      return new Waiting(
          leader,
          new byte[0],
          new CompletableFuture<Reply>().completeOnTimeout(silence, 5, TimeUnit.SECONDS));
    }

    static Waiting of(CallMessage call) {
      try {
        byte[] json = CallRoute.JSON.writeValueAsBytes(call);
        return new Waiting(call.leader(), json, new CompletableFuture<>());
      } catch (JsonProcessingException e) {
        throw new IllegalStateException("a call cannot be written as JSON", e);
      }
    }
  }

  /** Takes from the head of a queue that is not empty. */
  static CallBatch take(Queue<Waiting> queue) {
    String leader = queue.element().leader();
    List<Waiting> calls = new ArrayList<>();
    int bytes = 1;
    while (!queue.isEmpty() && queue.element().leader().equals(leader)) {
      Waiting next = queue.element();
      if (!next.reply().isDone()) {
        bytes += next.json().length + 1;
        if (bytes > RequestBody.MAX_BYTES && !calls.isEmpty()) {
          break;
        }
        calls.add(next);
      }
      queue.remove();
    }
    return new CallBatch(leader, calls);
  }

  /** Without the checks, and the calls whose callers have left. */
  CallBatch stillToSend() {
    return new CallBatch(
        leader, calls.stream().filter(it -> it.json().length > 0 && !it.reply().isDone()).toList());
  }

  byte[] body() {
    ByteArrayOutputStream body = new ByteArrayOutputStream();
    body.write('[');
    for (Waiting call : calls) {
      if (body.size() > 1) {
        body.write(',');
      }
      body.writeBytes(call.json());
    }
    body.write(']');
    return body.toByteArray();
  }

  /** Completes once no caller waits. */
  CompletableFuture<Void> over() {
    return CompletableFuture.allOf(
            calls.stream().map(Waiting::reply).toArray(CompletableFuture<?>[]::new))
        .exceptionally(cancelled -> null);
  }

  /** Answers the calls that have no reply yet. */
  void fail(Status status, String why) {
    calls.forEach(it -> it.reply().complete(Reply.of(status, why)));
  }
}
