package io.registrar.cli.member;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A download that fails with the master's own reason. A master that fails after it has sent the
 * status appends its error to the body. The last bytes are therefore held back until the end, so
 * that the reader never takes that error for data.
 */
final class ErrorTailStream extends InputStream {
  private static final int TAIL_BYTES = 16 << 10;

  private final InputStream in;
  private final String url;
  private final byte[] buffer = new byte[8 * TAIL_BYTES];
  private int next;
  private int end;
  private boolean ended;
  private @Nullable IOException failure;

  ErrorTailStream(InputStream in, String url) {
    this.in = in;
    this.url = url;
  }

  /** The message of the error with which this text ends, if it does. */
  private static Optional<String> reason(String body) {
    JsonNode last =
        MasterClient.parse(body.substring(Math.max(0, body.lastIndexOf("{\"error\":"))));
    return Optional.ofNullable(body.endsWith("\"}") ? last.path("error").textValue() : null);
  }

  @Override
  public int read() throws IOException {
    byte[] one = new byte[1];
    return read(one, 0, 1) < 0 ? -1 : one[0] & 0xFF;
  }

  @Override
  public int read(byte[] into, int from, int most) throws IOException {
    while (!ended && available() == 0) {
      fill();
    }
    if (failure != null) {
      throw failure;
    }
    int count = Math.min(most, available());
    System.arraycopy(buffer, next, into, from, count);
    next += count;
    return count == 0 && most > 0 ? -1 : count;
  }

  @Override
  public int available() {
    return Math.max(0, end - next - (ended ? 0 : TAIL_BYTES));
  }

  private void fill() {
    System.arraycopy(buffer, next, buffer, 0, end - next);
    end -= next;
    next = 0;
    try {
      int count = in.read(buffer, end, buffer.length - end);
      if (count >= 0) {
        end += count;
        return;
      }
    } catch (IOException e) {
      failure = e;
    }
    ended = true;
    reason(new String(buffer, 0, end, StandardCharsets.UTF_8))
        .ifPresent(why -> failure = new IOException(why + " (" + url + " broke off)", failure));
  }

  @Override
  public void close() throws IOException {
    in.close();
  }
}
