package io.registrar.spring.comparison;

import static java.nio.charset.StandardCharsets.UTF_8;

import jakarta.servlet.ServletException;
import jakarta.servlet.http.HttpServletRequest;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PushbackInputStream;
import java.io.StringWriter;
import java.util.Collections;
import java.util.Enumeration;
import java.util.List;
import java.util.zip.GZIPInputStream;
import org.jspecify.annotations.Nullable;
import org.springframework.web.util.ContentCachingRequestWrapper;

/** What applications' filters do with the body of a request. */
enum BodyFilter {
  NONE,
  SKIP_SOME,
  PEEK,
  CACHE,
  SPRING_CACHE,
  PARAMETER,
  PARTS,
  READER,
  UNPACK,
  UNPACK_AT_ONCE;

  boolean readsSome() {
    return this == SKIP_SOME || this == PEEK;
  }

  /** Whether it reads the whole of such a body before it passes the request on. */
  boolean consumes(Body body) {
    return switch (this) {
      case CACHE, READER -> true;
      case PARAMETER -> body.hasFields();
      case PARTS -> body.isMultipart();
      case UNPACK_AT_ONCE -> body.isPacked();
      default -> false;
    };
  }

  HttpServletRequest apply(HttpServletRequest request) throws IOException, ServletException {
    boolean packed = "gzip".equals(request.getHeader("Content-Encoding"));
    return switch (this) {
      case NONE -> request;
      case SKIP_SOME -> {
        request.getInputStream().readNBytes(5);
        yield request;
      }
      case PEEK -> {
        var body = new PushbackInputStream(request.getInputStream(), 7);
        body.unread(body.readNBytes(7));
        yield new OtherBody(request, body);
      }
      case CACHE -> new OtherBody(request, request.getInputStream().readAllBytes());
      case SPRING_CACHE -> new ContentCachingRequestWrapper(request, 1 << 20);
      case PARAMETER -> {
        request.getParameter("token");
        yield request;
      }
      case PARTS -> {
        if (String.valueOf(request.getContentType()).startsWith("multipart/")) {
          request.getParts();
        }
        yield request;
      }
      case READER -> {
        var text = new StringWriter();
        request.getReader().transferTo(text);
        yield new OtherBody(request, text.toString().getBytes(UTF_8));
      }
      case UNPACK ->
          packed ? unpacked(request, new GZIPInputStream(request.getInputStream())) : request;
      case UNPACK_AT_ONCE ->
          packed
              ? unpacked(
                  request,
                  new ByteArrayInputStream(Bytes.unpacked(request.getInputStream().readAllBytes())))
              : request;
    };
  }

  private static HttpServletRequest unpacked(HttpServletRequest request, InputStream body) {
    return new OtherBody(request, body) {
      @Override
      public @Nullable String getHeader(String name) {
        return name.equalsIgnoreCase("Content-Encoding") ? null : super.getHeader(name);
      }

      /** Tomcat's RemoteIpFilter copies the headers by their names, and would bring it back. */
      @Override
      public Enumeration<String> getHeaderNames() {
        List<String> names = Collections.list(super.getHeaderNames());
        names.removeIf("Content-Encoding"::equalsIgnoreCase);
        return Collections.enumeration(names);
      }
    };
  }
}
