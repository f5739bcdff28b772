package io.registrar.spring.internal.forward;

import java.io.FilterInputStream;
import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.Socket;
import java.time.Duration;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A socket that knows how long its peer has kept it waiting, so that another thread can end the
 * wait. A socket's own timeout does not cover writing.
 */
final class WatchedSocket extends Socket {
  private static final Logger LOG = LoggerFactory.getLogger(WatchedSocket.class);

  private volatile OptionalLong waitingSince = OptionalLong.empty();
  private volatile @Nullable String givenUp;

  /** Zero unless a read or a write is blocked now. */
  Duration silence() {
    OptionalLong since = waitingSince;
    return since.isEmpty()
        ? Duration.ZERO
        : Duration.ofNanos(System.nanoTime() - since.getAsLong());
  }

  /** Makes the blocked call, and all later ones, fail with this reason. */
  void giveUp(String why) {
    givenUp = why;
    try (this) {
      setSoLinger(true, 0); // discards unsent data
    } catch (IOException e) {
      LOG.debug("the connection had ended already", e);
    }
  }

  @Override
  public InputStream getInputStream() throws IOException {
    return new FilterInputStream(super.getInputStream()) {
      @Override
      public int read() throws IOException {
        return waitFor(() -> in.read());
      }

      @Override
      public int read(byte[] into, int offset, int length) throws IOException {
        return waitFor(() -> in.read(into, offset, length));
      }
    };
  }

  @Override
  public OutputStream getOutputStream() throws IOException {
    return new FilterOutputStream(super.getOutputStream()) {
      @Override
      public void write(byte[] bytes, int offset, int length) throws IOException {
        waitFor(
            () -> {
              out.write(bytes, offset, length);
              return length;
            });
      }
    };
  }

  private interface Transfer {
    int run() throws IOException;
  }

  private int waitFor(Transfer transfer) throws IOException {
    waitingSince = OptionalLong.of(System.nanoTime());
    try {
      return transfer.run();
    } catch (IOException e) {
      String why = givenUp;
      throw why == null ? e : new IOException(why, e);
    } finally {
      waitingSince = OptionalLong.empty();
    }
  }
}
