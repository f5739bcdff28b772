package io.registrar.spring.comparison;

import static java.nio.charset.StandardCharsets.UTF_8;

import jakarta.servlet.http.Cookie;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import org.springframework.web.servlet.support.ServletUriComponentsBuilder;

/** What the controller answers. */
enum Answer {
  TEXT,
  ACCENTED,
  EMPTY,
  CREATED,
  REDIRECT,
  RELATIVE_REDIRECT,
  COOKIES,
  LONG,
  STREAMED,
  UNTYPED,
  CONFLICT,
  ERROR_PAGE,
  EXCEPTION;

  void write(HttpServletRequest request, HttpServletResponse response) throws IOException {
    switch (this) {
      case TEXT -> text(response, "done");
      case ACCENTED -> text(response, "é done");
      case EMPTY -> response.setStatus(204);
      case CREATED -> {
        response.setStatus(201);
        response.setHeader(
            "Location",
            ServletUriComponentsBuilder.fromRequestUri(request).path("/1").build().toString());
      }
      case REDIRECT -> response.sendRedirect(request.getContextPath() + "/done?a=1");
      case RELATIVE_REDIRECT -> response.sendRedirect("next");
      case COOKIES -> {
        response.addCookie(new Cookie("a", "1"));
        response.addHeader("Set-Cookie", "b=2; Path=/; Expires=Wed, 21 Oct 2099 07:28:00 GMT");
        response.addHeader("Link", "</one>");
        response.addHeader("Link", "</two>");
        response.setHeader("Cache-Control", "private");
        text(response, "set");
      }
      case LONG -> text(response, "text ".repeat(4_000));
      case STREAMED -> {
        response.setContentType("application/x-ndjson");
        for (int i = 0; i < 3; i++) {
          response.getOutputStream().write("{}\n".getBytes(UTF_8));
          response.flushBuffer();
        }
      }
      case UNTYPED -> response.getOutputStream().write(new byte[] {0, -1, 13, 10});
      case CONFLICT -> {
        response.setStatus(409);
        text(response, "taken");
      }
      case ERROR_PAGE -> response.sendError(404);
      case EXCEPTION -> throw new IllegalStateException("as the sample asks");
    }
  }

  private static void text(HttpServletResponse response, String text) throws IOException {
    response.setContentType("text/plain;charset=UTF-8");
    response.setContentLength(text.getBytes(UTF_8).length);
    response.getWriter().write(text);
  }
}
