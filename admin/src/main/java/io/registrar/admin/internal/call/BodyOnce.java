package io.registrar.admin.internal.call;

import java.io.IOException;
import java.net.http.HttpRequest.BodyPublisher;
import java.net.http.HttpRequest.BodyPublishers;
import java.nio.ByteBuffer;
import java.util.concurrent.Flow;
import java.util.concurrent.SubmissionPublisher;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * A body that leaves at most once. With {@code jdk.httpclient.enableAllMethodRetry}, the JDK's
 * client repeats a request whose connection has ended without an answer.
 */
final class BodyOnce implements BodyPublisher {
  private final BodyPublisher bytes;
  private final AtomicBoolean taken = new AtomicBoolean();

  BodyOnce(byte[] body) {
    this.bytes = BodyPublishers.ofByteArray(body);
  }

  /** Returns true if none of it has left. None will then. */
  boolean withdraw() {
    return taken.compareAndSet(false, true);
  }

  @Override
  public long contentLength() {
    return bytes.contentLength();
  }

  @Override
  public void subscribe(Flow.Subscriber<? super ByteBuffer> subscriber) {
    if (taken.compareAndSet(false, true)) {
      bytes.subscribe(subscriber);
    } else {
      var refusal = new SubmissionPublisher<ByteBuffer>(Runnable::run, 1);
      refusal.closeExceptionally(new IOException("the connection has ended without an answer"));
      refusal.subscribe(subscriber);
    }
  }
}
