package io.registrar.spring.internal.forward;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PushbackInputStream;
import java.io.UncheckedIOException;
import org.apache.hc.core5.http.ClassicHttpRequest;
import org.apache.hc.core5.http.io.entity.EntityTemplate;
import org.apache.hc.core5.io.IOCallback;
import org.springframework.util.Assert;

/** Streams a request's body to the leader, byte for byte. */
record ForwardedBody(Arrival arrival) {
  /**
   * @param abort breaks the connection, lest the leader take half a body for all of it
   */
  void attachTo(ClassicHttpRequest request, Runnable abort) throws IOException {
    long length = arrival.original().getContentLengthLong();
    var from =
        new PushbackInputStream(
            length == 0 ? InputStream.nullInputStream() : arrival.body().fromTheStart());
    if (length >= 0) {
      request.addHeader("Content-Length", Long.toString(length));
    } else if (arrival.original().getHeader("Transfer-Encoding") != null || hasMore(from)) {
      request.addHeader("Transfer-Encoding", "chunked");
    } else {
      return;
    }
    IOCallback<OutputStream> whole =
        out -> {
          try {
            copy(from, length, out);
          } catch (RuntimeException e) {
            abort.run();
            throw new IOException("the request's body could not be read: " + e, e);
          }
        };
    request.setEntity(new EntityTemplate(length, null, null, whole));
  }

  /** Peeks for a body. HTTP/2 bodies, and those the server decompresses, may have no header. */
  private static boolean hasMore(PushbackInputStream body) throws IOException {
    int first = body.read();
    if (first >= 0) {
      body.unread(first);
    }
    return first >= 0;
  }

  private static void copy(InputStream from, long length, OutputStream to) throws IOException {
    byte[] buffer = new byte[8192];
    long copied = 0;
    for (int read = read(from, buffer); read >= 0; read = read(from, buffer)) {
      to.write(buffer, 0, read);
      to.flush();
      copied += read;
    }
    Assert.state(length < 0 || copied == length, "something has read it past the filters");
  }

  /** Unchecked, to tell a failure of the client from one of the leader. */
  private static int read(InputStream from, byte[] buffer) {
    try {
      return from.read(buffer);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
