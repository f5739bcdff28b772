package io.registrar.spring.internal.forward;

import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.HashSet;
import java.util.Locale;
import java.util.Set;
import org.apache.hc.core5.http.ClassicHttpResponse;
import org.apache.hc.core5.http.Header;
import org.apache.hc.core5.http.HttpEntity;

/** The leader's answer on its way back to the client. */
record ForwardedAnswer(ClassicHttpResponse answer) {
  /** Replaces what this instance's filters have set, since the leader's have set it too. */
  void copyTo(HttpServletResponse response) throws IOException {
    response.reset();
    response.setStatus(answer.getCode());
    Set<String> begun = new HashSet<>();
    for (Header header : answer.getHeaders()) {
      String name = header.getName().toLowerCase(Locale.ROOT);
      if (ForwardedRequest.OF_ONE_CONNECTION.contains(name)) {
        continue;
      }
      if (begun.add(name)) { // the server has some of its own, such as Date
        response.setHeader(header.getName(), header.getValue());
      } else {
        response.addHeader(header.getName(), header.getValue());
      }
    }
    HttpEntity entity = answer.getEntity();
    if (entity != null) {
      copyBody(entity, response);
    }
  }

  private static void copyBody(HttpEntity entity, HttpServletResponse response) throws IOException {
    long length = entity.getContentLength();
    if (length >= 0) {
      response.setContentLengthLong(length);
    } else { // the client of a stream waits for its head
      response.flushBuffer();
    }
    InputStream from = entity.getContent();
    OutputStream to = response.getOutputStream();
    byte[] buffer = new byte[8192];
    for (int read = from.read(buffer); read >= 0; read = from.read(buffer)) {
      to.write(buffer, 0, read);
      if (length < 0) { // it may be a stream of events
        to.flush();
      }
    }
  }
}
