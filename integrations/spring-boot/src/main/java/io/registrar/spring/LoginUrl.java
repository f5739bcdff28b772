package io.registrar.spring;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.joining;

import java.net.URLDecoder;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.springframework.util.Assert;

/** A JDBC URL whose parameters may hold a login, as hosting services hand them out. */
record LoginUrl(String text) {
  /** The last of that name, as the drivers take it. */
  Optional<String> parameter(String name) {
    return parameters()
        .filter(one -> nameOf(one).equals(name) && one.contains("="))
        .reduce((earlier, later) -> later)
        .map(one -> one.substring(one.indexOf('=') + 1))
        .map(value -> decode(name, value));
  }

  /** What the driver reads from this URL and from properties that are given beside it. */
  Map<String, String> merged(Map<String, String> beside) {
    Map<String, String> all = new LinkedHashMap<>(beside);
    parameters()
        .map(one -> one.split("=", 2))
        .forEach(one -> all.put(one[0], one.length == 1 ? "" : decode(one[0], one[1])));
    if (yieldsToProperties()) {
      all.putAll(beside);
    }
    return all;
  }

  String without(Set<String> names) {
    String kept = parameters().filter(one -> !names.contains(nameOf(one))).collect(joining("&"));
    return text.split("\\?", 2)[0] + (kept.isEmpty() ? "" : "?" + kept);
  }

  /** Only MySQL's driver lets a login that is given beside the URL override that in it. */
  boolean yieldsToProperties() {
    return text.startsWith("jdbc:mysql:");
  }

  /** This URL as MariaDB's driver understands it. */
  LoginUrl forMariaDb() {
    return new LoginUrl(text.replaceFirst("^jdbc:mysql:", "jdbc:mariadb:"));
  }

  boolean isPostgres() {
    return text.startsWith("jdbc:postgresql:");
  }

  private Stream<String> parameters() {
    int start = text.indexOf('?') + 1;
    return start == 0 ? Stream.empty() : Arrays.stream(text.substring(start).split("&", -1));
  }

  private static String nameOf(String parameter) {
    return parameter.split("=", 2)[0].toLowerCase(Locale.ROOT);
  }

  /** Checked first, because the decoder's message would quote the password. */
  private String decode(String name, String value) {
    if (text.startsWith("jdbc:mariadb:")) {
      return value;
    }
    Assert.isTrue(
        !value.matches("(?s).*%(?!\\p{XDigit}{2}).*"),
        "the " + name + " in the database's URL has a % that must be written as %25");
    return URLDecoder.decode(value, UTF_8);
  }

  @Override
  public String toString() {
    return without(Set.of("password"));
  }
}
