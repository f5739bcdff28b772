package io.registrar.spring;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.joining;

import java.net.URLDecoder;
import java.net.URLEncoder;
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
        .map(value -> isDecoded() ? decode(name, value) : value);
  }

  Map<String, String> allParameters() {
    Map<String, String> all = new LinkedHashMap<>();
    parameters()
        .filter(one -> one.contains("="))
        .forEach(one -> all.put(one.split("=", 2)[0], parameter(nameOf(one)).orElseThrow()));
    return all;
  }

  /** This URL with settings that were given beside it, of which the driver would take the same. */
  LoginUrl with(Map<String, String> beside) {
    Map<String, String> taken = new LinkedHashMap<>(beside);
    if (!yieldsToProperties()) {
      taken.keySet().removeAll(parameters().map(one -> one.split("=", 2)[0]).toList());
    }
    StringBuilder url = new StringBuilder(text);
    taken.forEach(
        (name, value) -> {
          Assert.isTrue(
              isDecoded() || !value.contains("&"),
              "the pool's " + name + " has a &, which MariaDB's driver cannot take in a URL");
          url.append(url.indexOf("?") < 0 ? '?' : '&').append(name).append('=');
          url.append(isDecoded() ? URLEncoder.encode(value, UTF_8) : value);
        });
    return new LoginUrl(url.toString());
  }

  String without(Set<String> names) {
    String kept = parameters().filter(one -> !names.contains(nameOf(one))).collect(joining("&"));
    return text.split("\\?", 2)[0] + (kept.isEmpty() ? "" : "?" + kept);
  }

  /** Only MySQL's driver lets a login that is given beside the URL override that in it. */
  boolean yieldsToProperties() {
    return text.startsWith("jdbc:mysql:");
  }

  private boolean isDecoded() {
    return !text.startsWith("jdbc:mariadb:");
  }

  private Stream<String> parameters() {
    int start = text.indexOf('?') + 1;
    return start == 0 ? Stream.empty() : Arrays.stream(text.substring(start).split("&", -1));
  }

  private static String nameOf(String parameter) {
    return parameter.split("=", 2)[0].toLowerCase(Locale.ROOT);
  }

  /** Checked first, because the decoder's message would quote the password. */
  private static String decode(String name, String value) {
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
