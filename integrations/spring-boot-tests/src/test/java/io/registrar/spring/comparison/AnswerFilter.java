package io.registrar.spring.comparison;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import jakarta.servlet.FilterChain;
import jakarta.servlet.ServletException;
import jakarta.servlet.http.Cookie;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import org.springframework.web.util.ContentCachingResponseWrapper;

/** What applications' filters do with a response. Done twice, most of it shows. */
enum AnswerFilter {
  NONE,
  COOKIE,
  HEADER_BEFORE,
  HEADER_AFTER,
  CACHE,
  ENVELOPE,
  PACK;

  void around(HttpServletRequest request, HttpServletResponse response, FilterChain chain)
      throws IOException, ServletException {
    switch (this) {
      case NONE -> chain.doFilter(request, response);
      case COOKIE -> {
        response.addCookie(new Cookie("visited", "yes"));
        chain.doFilter(request, response);
      }
      case HEADER_BEFORE -> {
        response.addHeader("Filtered", "before");
        chain.doFilter(request, response);
      }
      default -> {
        var held = new ContentCachingResponseWrapper(response);
        chain.doFilter(request, held);
        if (!response.isCommitted() && held.getContentSize() > 0) {
          change(held);
        }
        held.copyBodyToResponse();
      }
    }
  }

  private void change(ContentCachingResponseWrapper held) throws IOException {
    byte[] body = held.getContentAsByteArray();
    if (this == HEADER_AFTER) {
      held.addHeader("Filtered", "after");
    } else if (this == ENVELOPE && !held.containsHeader("Content-Encoding")) {
      held.resetBuffer();
      held.getOutputStream().write(("<" + new String(body, ISO_8859_1) + ">").getBytes(ISO_8859_1));
    } else if (this == PACK && !held.containsHeader("Content-Encoding")) {
      held.resetBuffer();
      held.setHeader("Content-Encoding", "gzip");
      held.getOutputStream().write(Bytes.packed(body));
    }
  }
}
