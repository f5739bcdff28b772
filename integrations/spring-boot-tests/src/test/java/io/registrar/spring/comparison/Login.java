package io.registrar.spring.comparison;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** How a request meets Spring Security. */
enum Login {
  NONE("/open"),
  BASIC("/basic"),
  WRONG_PASSWORD("/basic"),
  SESSION_WITH_TOKEN_HEADER("/session"),
  SESSION_WITH_TOKEN_FIELD("/session"),
  SESSION_WITHOUT_TOKEN("/session"),
  SESSION_OF_A_GUEST("/session"),
  LOGIN_FORM("/login");

  final String path;

  Login(String path) {
    this.path = path;
  }

  boolean needsFields() {
    return this == SESSION_WITH_TOKEN_FIELD || this == LOGIN_FORM;
  }

  boolean hasSession() {
    return this == LOGIN_FORM || path.equals("/session");
  }

  boolean reachesController() {
    return Set.of(NONE, BASIC, SESSION_WITH_TOKEN_HEADER, SESSION_WITH_TOKEN_FIELD).contains(this);
  }

  List<String> headers(BrowserSession session) {
    return switch (this) {
      case NONE -> List.of();
      case BASIC -> basic("ann:secret");
      case WRONG_PASSWORD -> basic("ann:guess");
      case SESSION_WITH_TOKEN_HEADER, SESSION_OF_A_GUEST ->
          List.of(session.header(), "X-CSRF-TOKEN: " + session.token());
      case SESSION_WITH_TOKEN_FIELD, SESSION_WITHOUT_TOKEN, LOGIN_FORM -> List.of(session.header());
    };
  }

  Map<String, String> fields(BrowserSession session) {
    return switch (this) {
      case SESSION_WITH_TOKEN_FIELD -> Map.of("_csrf", session.token());
      case LOGIN_FORM ->
          new TreeMap<>(Map.of("_csrf", session.token(), "username", "ann", "password", "secret"));
      default -> Map.of();
    };
  }

  private static List<String> basic(String login) {
    return List.of(
        "Authorization: Basic " + Base64.getEncoder().encodeToString(login.getBytes(UTF_8)));
  }
}
