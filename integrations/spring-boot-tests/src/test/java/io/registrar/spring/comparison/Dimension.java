package io.registrar.spring.comparison;

import jakarta.servlet.http.HttpServletRequest;
import java.util.List;
import java.util.SplittableRandom;

/**
 * One thing in which the requests vary. The first value is the plainest.
 *
 * @param plainPercent how often that value is taken outright, so that most requests get through
 */
record Dimension<T extends Enum<T>>(String name, Class<T> type, int plainPercent) {
  static final Dimension<Setup> SETUP = new Dimension<>("Setup", Setup.class, 0);
  static final Dimension<Method> METHOD = new Dimension<>("Method", Method.class, 35);
  static final Dimension<Protocol> PROTOCOL = new Dimension<>("Protocol", Protocol.class, 0);
  static final Dimension<Host> HOST = new Dimension<>("Host", Host.class, 30);
  static final Dimension<Target> TARGET = new Dimension<>("Target", Target.class, 30);
  static final Dimension<Body> BODY = new Dimension<>("Body", Body.class, 0);
  static final Dimension<Framing> FRAMING = new Dimension<>("Framing", Framing.class, 10);
  static final Dimension<Source> SOURCE = new Dimension<>("Source", Source.class, 0);
  static final Dimension<ProxyClaims> PROXY = new Dimension<>("Proxy", ProxyClaims.class, 25);
  static final Dimension<OtherHeaders> HEADERS = new Dimension<>("Headers", OtherHeaders.class, 20);
  static final Dimension<CorsOrigin> ORIGIN = new Dimension<>("Origin", CorsOrigin.class, 60);
  static final Dimension<Login> LOGIN = new Dimension<>("Login", Login.class, 35);
  static final Dimension<ProxyFilter> TRUST = new Dimension<>("Trust", ProxyFilter.class, 10);
  static final Dimension<BodyFilter> FIRST = new Dimension<>("First", BodyFilter.class, 45);
  static final Dimension<BodyFilter> LATE = new Dimension<>("Late", BodyFilter.class, 45);
  static final Dimension<AnswerFilter> OUTER = new Dimension<>("Outer", AnswerFilter.class, 60);
  static final Dimension<AnswerFilter> INNER = new Dimension<>("Inner", AnswerFilter.class, 60);
  static final Dimension<Reading> READING = new Dimension<>("Reading", Reading.class, 0);
  static final Dimension<Answer> ANSWER = new Dimension<>("Answer", Answer.class, 10);

  static final List<Dimension<?>> ALL =
      List.of(
          SETUP, METHOD, PROTOCOL, HOST, TARGET, BODY, FRAMING, SOURCE, PROXY, HEADERS, ORIGIN,
          LOGIN, TRUST, FIRST, LATE, OUTER, INNER, READING, ANSWER);

  enum Method {
    POST,
    PUT,
    PATCH,
    DELETE
  }

  enum Protocol {
    HTTP_1_1,
    HTTP_2,
    HTTP_1_0,
    HTTP_1_0_WITHOUT_HOST
  }

  enum Framing {
    LENGTH,
    CHUNKS,
    LENGTH_WITH_EXPECT,
    CHUNKS_WITH_TRAILER
  }

  enum CorsOrigin {
    NONE,
    SAME_SITE,
    PARTNER,
    STRANGER
  }

  enum Reading {
    BYTES_FIRST,
    PARAMETERS_FIRST,
    CHARACTERS_FIRST
  }

  enum Host {
    NAME("shop.example"),
    WITH_PORT("shop.example:8443"),
    IPV6("[2001:db8::7]:81");

    final String text;

    Host(String text) {
      this.text = text;
    }
  }

  enum Target {
    PLAIN("/echo"),
    QUERY("/echo?a=0&q=1"),
    ODD_QUERY("/echo?flag&a=%C3%A9+x&a=&b=%2F%26&c=/?:@"),
    EMPTY_QUERY("/echo?"),
    ESCAPED_PATH("/echo/r%C3%A9sum%C3%A9%20a+b/");

    final String text;

    Target(String text) {
      this.text = text;
    }
  }

  /** The instances talk to each other from the trusted address. */
  enum Source {
    TRUSTED("127.0.0.1"),
    UNTRUSTED("127.0.0.2");

    final String address;

    Source(String address) {
      this.address = address;
    }
  }

  List<T> values() {
    return List.of(type.getEnumConstants());
  }

  T plain() {
    return values().get(0);
  }

  T draw(SplittableRandom random) {
    return random.nextInt(100) < plainPercent
        ? plain()
        : values().get(random.nextInt(values().size()));
  }

  /** Tells the filters and the controller what to do, so that few applications are needed. */
  String header() {
    return "Sample-" + name;
  }

  T of(HttpServletRequest request) {
    String value = request.getHeader(header());
    return value == null ? plain() : Enum.valueOf(type, value);
  }
}
