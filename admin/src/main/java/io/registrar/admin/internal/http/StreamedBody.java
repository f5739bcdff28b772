package io.registrar.admin.internal.http;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import io.javalin.http.Context;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import org.eclipse.jetty.ee10.servlet.ServletContextRequest;
import org.eclipse.jetty.server.Request;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A response of any length, whose source may fail at any point. Its beginning is held back, so that
 * an early failure is an ordinary error with its status. After a later failure the error becomes
 * the last line, and the connection is cut, so that no client takes the response for complete.
 */
public final class StreamedBody extends OutputStream {
  private static final Logger LOG = LoggerFactory.getLogger(StreamedBody.class);
  private static final int HELD_BYTES = 64 << 10;

  /** Jetty sends a larger write at once, and can then give no {@code Content-Length}. */
  private static final int PIECE_BYTES = 8_000;

  /** Even if each character is escaped, this fits the 16 KiB in which the command looks for it. */
  private static final int LONGEST_REASON = 2_500;

  private final Context ctx;
  private final ByteArrayOutputStream held = new ByteArrayOutputStream(512);
  private boolean begun;
  private boolean clientGone;

  /** Writes a whole body. Flushing and closing the stream have no effect. */
  @FunctionalInterface
  public interface Source {
    void writeTo(OutputStream out) throws IOException;
  }

  private StreamedBody(Context ctx) {
    this.ctx = ctx;
  }

  /** Sends the body with status 200. Throws the source's failure if nothing has been sent. */
  public static void send(Context ctx, String contentType, Source source) throws IOException {
    ctx.status(200).contentType(contentType);
    StreamedBody body = new StreamedBody(ctx);
    try {
      source.writeTo(body);
      body.release();
    } catch (IOException | RuntimeException | Error e) {
      if (!body.begun) {
        throw e;
      }
      body.breakOff(e);
    }
  }

  @Override
  public void write(int value) throws IOException {
    write(new byte[] {(byte) value}, 0, 1);
  }

  @Override
  public void write(byte[] bytes, int from, int length) throws IOException {
    if (begun) {
      pass(bytes, from, length);
      return;
    }
    held.write(bytes, from, length);
    if (held.size() > HELD_BYTES) {
      release();
    }
  }

  private void release() throws IOException {
    begun = true;
    byte[] bytes = held.toByteArray();
    held.reset();
    for (int from = 0; from < bytes.length; from += PIECE_BYTES) {
      pass(bytes, from, Math.min(PIECE_BYTES, bytes.length - from));
    }
  }

  private void pass(byte[] bytes, int from, int length) throws IOException {
    try {
      ctx.outputStream().write(bytes, from, length);
    } catch (IOException e) {
      clientGone = true;
      throw e;
    }
  }

  private void breakOff(Throwable failure) {
    try {
      if (clientGone) {
        LOG.debug("the client of {} has disconnected", ctx.path(), failure);
      } else {
        sendReason(ErrorMapper.reason(failure, ctx));
      }
    } catch (IOException e) {
      LOG.debug("the client of {} has disconnected before it got the error", ctx.path(), e);
    } finally {
      // Aborting the servlet's channel instead would still let a compressed response end in order.
      Request request = ServletContextRequest.getServletContextRequest(ctx.req());
      request.getConnectionMetaData().getConnection().getEndPoint().close();
    }
  }

  private void sendReason(String reason) throws IOException {
    String cut = reason.substring(0, Math.min(reason.length(), LONGEST_REASON));
    String line = "\n" + JsonNodeFactory.instance.objectNode().put("error", cut);
    write(line.getBytes(StandardCharsets.UTF_8));
    ctx.res().flushBuffer();
  }
}
