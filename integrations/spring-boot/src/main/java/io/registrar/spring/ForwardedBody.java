package io.registrar.spring;

import static java.nio.charset.StandardCharsets.UTF_8;

import jakarta.servlet.ServletException;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.Part;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.net.URLEncoder;
import java.nio.charset.Charset;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.StringJoiner;
import java.util.UUID;
import org.apache.hc.core5.http.ClassicHttpRequest;
import org.apache.hc.core5.http.io.entity.EntityTemplate;
import org.apache.hc.core5.io.IOCallback;
import org.apache.hc.core5.net.WWWFormCodec;
import org.springframework.util.Assert;

/**
 * Streams a request's body. A form that a filter has already parsed, as for its CSRF token, is
 * written anew from its fields.
 */
record ForwardedBody(HttpServletRequest original, HttpServletRequest filtered) {
  /**
   * @param abort breaks the connection, lest the leader take half a body for all of it
   */
  void attachTo(ClassicHttpRequest request, Runnable abort) throws IOException {
    long length = original.getContentLengthLong();
    String type = Objects.toString(original.getContentType(), "").toLowerCase(Locale.ROOT);
    boolean read = length != 0 && wasRead();
    if (read && type.startsWith("application/x-www-form-urlencoded")) {
      byte[] form = form();
      attach(request, form.length, abort, out -> out.write(form));
    } else if (read && type.startsWith("multipart/form-data")) {
      String boundary = UUID.randomUUID().toString();
      request.setHeader("Content-Type", "multipart/form-data; boundary=" + boundary);
      attach(request, -1, abort, out -> writeParts(boundary, out));
    } else if (length < 0
        && original.getProtocol().startsWith("HTTP/1")
        && original.getHeader("Transfer-Encoding") == null) {
      attach(request, 0, abort, out -> {});
    } else { // a filter that reads a body must offer it again, or no controller could work
      InputStream from = (read ? filtered : original).getInputStream();
      attach(request, length, abort, out -> copy(from, length, out));
    }
  }

  private boolean wasRead() throws IOException {
    try {
      return original.getInputStream().isFinished();
    } catch (IllegalStateException readAsText) {
      return true;
    }
  }

  private static void attach(
      ClassicHttpRequest request, long length, Runnable abort, IOCallback<OutputStream> writer) {
    if (length < 0) {
      request.addHeader("Transfer-Encoding", "chunked");
    } else {
      request.addHeader("Content-Length", Long.toString(length));
    }
    IOCallback<OutputStream> whole =
        out -> {
          try {
            writer.execute(out);
          } catch (RuntimeException e) {
            abort.run();
            throw new IOException("the request's body could not be read: " + e, e);
          }
        };
    request.setEntity(new EntityTemplate(length, null, null, whole));
  }

  private static void copy(InputStream from, long length, OutputStream to) throws IOException {
    byte[] buffer = new byte[8192];
    long copied = 0;
    for (int read = read(from, buffer); read >= 0; read = read(from, buffer)) {
      to.write(buffer, 0, read);
      to.flush();
      copied += read;
    }
    Assert.state(length < 0 || copied == length, "a filter has read some of it");
  }

  /** Unchecked, to tell a failure of the client from one of the leader. */
  private static int read(InputStream from, byte[] buffer) {
    try {
      return from.read(buffer);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private byte[] form() {
    Charset charset = Charset.forName(Objects.toString(filtered.getCharacterEncoding(), "UTF-8"));
    Map<String, Integer> inQuery = new HashMap<>();
    WWWFormCodec.parse(Objects.toString(original.getQueryString(), ""), UTF_8)
        .forEach(field -> inQuery.merge(field.getName(), 1, Integer::sum));
    StringJoiner form = new StringJoiner("&");
    filtered
        .getParameterMap()
        .forEach(
            (name, values) ->
                Arrays.stream(values)
                    .skip(inQuery.getOrDefault(name, 0)) // the query's values come first
                    .forEach(
                        value ->
                            form.add(
                                URLEncoder.encode(name, charset)
                                    + "="
                                    + URLEncoder.encode(value, charset))));
    return form.toString().getBytes(UTF_8);
  }

  private void writeParts(String boundary, OutputStream out) throws IOException {
    for (Part part : parts()) {
      StringBuilder head = new StringBuilder("--" + boundary + "\r\n");
      for (String name : part.getHeaderNames()) {
        part.getHeaders(name).forEach(value -> head.append(name + ": " + value + "\r\n"));
      }
      out.write((head + "\r\n").getBytes(UTF_8));
      try (InputStream content = part.getInputStream()) {
        copy(content, part.getSize(), out);
      }
      out.write("\r\n".getBytes(UTF_8));
    }
    out.write(("--" + boundary + "--\r\n").getBytes(UTF_8));
  }

  private Collection<Part> parts() {
    try {
      return original.getParts();
    } catch (IOException | ServletException e) {
      throw new IllegalStateException(e);
    }
  }
}
