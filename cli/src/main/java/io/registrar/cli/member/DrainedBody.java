package io.registrar.cli.member;

import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.http.HttpResponse.BodySubscriber;
import java.net.http.HttpResponse.BodySubscribers;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Flow;
import org.jspecify.annotations.Nullable;

/**
 * A body that reports a broken connection only after all bytes that have arrived. The JDK's own
 * stream drops the unread ones, and those hold the master's reason.
 */
final class DrainedBody implements BodySubscriber<InputStream> {
  private final BodySubscriber<InputStream> bytes = BodySubscribers.ofInputStream();
  private volatile @Nullable Throwable failure;

  @Override
  public CompletionStage<InputStream> getBody() {
    return bytes.getBody().thenApply(FailingAtEnd::new);
  }

  @Override
  public void onSubscribe(Flow.Subscription subscription) {
    bytes.onSubscribe(subscription);
  }

  @Override
  public void onNext(List<ByteBuffer> buffers) {
    bytes.onNext(buffers);
  }

  @Override
  public void onError(Throwable problem) {
    failure = problem;
    bytes.onComplete();
  }

  @Override
  public void onComplete() {
    bytes.onComplete();
  }

  private final class FailingAtEnd extends FilterInputStream {
    FailingAtEnd(InputStream in) {
      super(in);
    }

    @Override
    public int read() throws IOException {
      return checked(super.read());
    }

    @Override
    public int read(byte[] into, int from, int most) throws IOException {
      return checked(super.read(into, from, most));
    }

    private int checked(int result) throws IOException {
      if (result < 0 && failure != null) {
        throw new IOException("the connection broke before the end; see the master's log", failure);
      }
      return result;
    }
  }
}
