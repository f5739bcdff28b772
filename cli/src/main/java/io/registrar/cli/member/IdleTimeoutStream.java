package io.registrar.cli.member;

import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;

/**
 * A network stream whose reads time out instead of blocking forever. Time between reads does not
 * count.
 */
final class IdleTimeoutStream extends FilterInputStream {
  private static final long NOT_WAITING = Long.MIN_VALUE;

  private final Duration timeLimit;
  private final Executor later;
  private volatile long waitsSince = NOT_WAITING;
  private volatile boolean stalled;
  private volatile boolean closed;

  IdleTimeoutStream(InputStream in, Duration timeLimit) {
    super(in);
    this.timeLimit = timeLimit;
    this.later =
        CompletableFuture.delayedExecutor(
            Math.max(1, timeLimit.toMillis() / 4), TimeUnit.MILLISECONDS);
    later.execute(this::watch);
  }

  private void watch() {
    long since = waitsSince;
    if (closed) {
      return;
    }
    if (since != NOT_WAITING && System.nanoTime() - since > timeLimit.toNanos()) {
      stalled = true;
      try {
        in.close();
      } catch (IOException e) {
        throw new UncheckedIOException("cannot close a stalled connection", e);
      }
      return;
    }
    later.execute(this::watch);
  }

  @Override
  public int read() throws IOException {
    byte[] one = new byte[1];
    return read(one, 0, 1) < 0 ? -1 : one[0] & 0xFF;
  }

  @Override
  public int read(byte[] into, int from, int most) throws IOException {
    waitsSince = System.nanoTime();
    try {
      return super.read(into, from, most);
    } catch (IOException e) {
      throw stalled
          ? new IOException("no data received for " + timeLimit.toSeconds() + " s", e)
          : e;
    } finally {
      waitsSince = NOT_WAITING;
    }
  }

  @Override
  public void close() throws IOException {
    closed = true;
    super.close();
  }
}
