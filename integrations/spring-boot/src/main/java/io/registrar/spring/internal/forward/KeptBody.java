package io.registrar.spring.internal.forward;

import io.registrar.spring.internal.Problem;
import jakarta.servlet.ReadListener;
import jakarta.servlet.ServletInputStream;
import jakarta.servlet.http.HttpServletRequest;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.SequenceInputStream;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Buffers a request's body as a standby's filters read it, so that it can be forwarded unchanged.
 * If it exceeds the budget, the buffer is dropped, but the filters can go on reading.
 */
final class KeptBody extends ServletInputStream {
  private static final Problem TOO_LARGE =
      Problem.unchanged(
          413,
          "A filter has read more of the body than registrar.forward.max-kept lets a standby keep."
              + " Send the request to the leader.");
  private static final Problem NO_ROOM =
      Problem.unchanged(
          503, "The bodies of other requests have used up registrar.forward.max-kept. Try again.");
  private static final Problem BROKEN =
      Problem.unchanged(400, "The request's body did not arrive whole.");

  private final HttpServletRequest request;
  private final BodyBudget budget;
  private @Nullable ServletInputStream source;
  private byte[] kept = new byte[0];
  private int size;
  private boolean keeping = true;
  private @Nullable Problem loss;

  KeptBody(HttpServletRequest request, BodyBudget budget) {
    this.request = request;
    this.budget = budget;
  }

  /** Takes the server's stream. From then on, the server parses neither a form nor parts. */
  ServletInputStream claim() throws IOException {
    if (source == null) {
      source = request.getInputStream();
    }
    return source;
  }

  boolean isClaimed() {
    return source != null;
  }

  /** Whether a valve, or a filter that has unwrapped the request, has taken the body. */
  boolean wasReadUnseen() throws IOException {
    boolean due =
        request.getContentLengthLong() > 0
            || (!isClaimed() && request.getHeader("Transfer-Encoding") != null);
    try {
      return due && size == 0 && claim().isFinished();
    } catch (IllegalStateException readAsText) {
      return true;
    }
  }

  /** Why the body cannot be forwarded any more. */
  Optional<Problem> loss() {
    return Optional.ofNullable(loss);
  }

  /** Reads to the end, and returns the whole body; empty if it is {@linkplain #loss lost}. */
  Optional<ByteBuffer> whole() throws IOException {
    if (request.getContentLengthLong() > budget.largest()) {
      lose(TOO_LARGE);
    }
    byte[] buffer = new byte[8192];
    int read = 0;
    while (loss == null && read >= 0) {
      read = read(buffer);
    }
    return loss == null ? Optional.of(ByteBuffer.wrap(kept, 0, size)) : Optional.empty();
  }

  /** Returns a stream of the buffered bytes, followed by the unread rest of the body. */
  InputStream fromTheStart() throws IOException {
    return new SequenceInputStream(new ByteArrayInputStream(kept, 0, size), claim());
  }

  /** Frees the buffer and stops buffering. */
  synchronized void release() {
    budget.resize(kept.length, 0);
    kept = new byte[0];
    size = 0;
    keeping = false;
  }

  @Override
  public int read() throws IOException {
    byte[] one = new byte[1];
    return read(one, 0, 1) < 0 ? -1 : one[0] & 0xff;
  }

  @Override
  public int read(byte[] into, int offset, int length) throws IOException {
    try {
      int read = claim().read(into, offset, length);
      keep(into, offset, read);
      return read;
    } catch (IOException | RuntimeException e) {
      lose(BROKEN);
      throw e;
    }
  }

  private synchronized void keep(byte[] bytes, int offset, int length) {
    if (!keeping || length <= 0) {
      return;
    }
    long grown = (long) size + length;
    if (grown > budget.largest()) {
      lose(TOO_LARGE);
      return;
    } else if (grown > kept.length && !grow(grown)) {
      lose(NO_ROOM);
      return;
    }
    System.arraycopy(bytes, offset, kept, size, length);
    size += length;
  }

  /** Grows the buffer as data arrives, since a client can announce any length and send nothing. */
  private boolean grow(long needed) {
    long announced = request.getContentLengthLong();
    long most = Math.min(budget.largest(), announced < needed ? Long.MAX_VALUE : announced);
    int room = (int) Math.min(needed <= BodyBudget.FREE ? BodyBudget.FREE : 2 * needed, most);
    if (!budget.resize(kept.length, room)) {
      return false;
    }
    kept = Arrays.copyOf(kept, room);
    return true;
  }

  private void lose(Problem why) {
    if (keeping) {
      loss = why;
      release();
    }
  }

  @Override
  public int available() throws IOException {
    return claim().available();
  }

  @Override
  public boolean isFinished() {
    return claimed().isFinished();
  }

  @Override
  public boolean isReady() {
    return claimed().isReady();
  }

  @Override
  public void setReadListener(ReadListener listener) {
    claimed().setReadListener(listener);
  }

  private ServletInputStream claimed() {
    return Objects.requireNonNull(source, "a filter gets this stream only once it is claimed");
  }
}
