package io.registrar.admin.internal.http;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import io.javalin.http.Context;
import io.registrar.internal.base.message.UrlSecrets;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.util.concurrent.atomic.AtomicBoolean;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Streams progress as one JSON object per line ({@code application/x-ndjson}). Each but the last is
 * {@code {"waiting": "..."}}; the last is {@code {"done": true}} or {@code {"error": "..."}}. The
 * work continues if the client disconnects.
 */
public final class ProgressLines implements AutoCloseable {
  private static final JsonFactory JSON = new JsonFactory();
  private static final Logger LOG = LoggerFactory.getLogger(ProgressLines.class);

  private final Context ctx;
  private final OutputStream out;
  private final AtomicBoolean clientGone = new AtomicBoolean();

  private ProgressLines(Context ctx) throws IOException {
    this.ctx = ctx;
    // Javalin's own stream ignores a flush, and may compress.
    this.out = ctx.res().getOutputStream();
  }

  public static ProgressLines answer(Context ctx) throws IOException {
    ctx.status(200).contentType("application/x-ndjson");
    return new ProgressLines(ctx);
  }

  /** Sends a line at once. */
  public synchronized void waitingFor(String message) {
    line(json -> json.writeStringField("waiting", message));
    try {
      out.flush();
    } catch (IOException e) {
      clientGone.set(true);
    }
  }

  public void done() {
    line(json -> json.writeBooleanField("done", true));
  }

  /** Reports a failure that the route did not expect, and which may have come after the change. */
  public void failed(RuntimeException problem) {
    failed(ErrorMapper.reason(problem, ctx));
  }

  public void failed(String message) {
    // A failed move repeats its flags, and a URL among them may hold a password.
    LOG.warn("{} {} has failed: {}", ctx.method(), ctx.path(), UrlSecrets.hiddenIn(message));
    line(json -> json.writeStringField("error", message));
  }

  private synchronized void line(JsonResponses.Content content) {
    if (clientGone.get()) {
      return;
    }
    try {
      ByteArrayOutputStream bytes = new ByteArrayOutputStream(256);
      try (JsonGenerator json = JSON.createGenerator(bytes)) {
        json.writeStartObject();
        content.writeTo(json);
        json.writeEndObject();
      }
      bytes.write('\n');
      bytes.writeTo(out);
    } catch (IOException e) {
      clientGone.set(true); // the client can query the state later
    }
  }

  /** Only this sends the last line, so that the client's next step finds locks and files free. */
  @Override
  public void close() {
    try {
      out.close();
    } catch (IOException e) {
      LOG.debug("the client of {} has disconnected", ctx.path(), e);
    }
  }
}
