package io.registrar.spring.comparison;

import static io.registrar.spring.comparison.Dimension.BODY;
import static io.registrar.spring.comparison.Dimension.FIRST;
import static io.registrar.spring.comparison.Dimension.FRAMING;
import static io.registrar.spring.comparison.Dimension.HEADERS;
import static io.registrar.spring.comparison.Dimension.LATE;
import static io.registrar.spring.comparison.Dimension.LOGIN;
import static io.registrar.spring.comparison.Dimension.METHOD;
import static io.registrar.spring.comparison.Dimension.PROTOCOL;
import static io.registrar.spring.comparison.Dimension.SETUP;
import static io.registrar.spring.comparison.Dimension.TRUST;
import static java.util.Objects.requireNonNull;

import io.registrar.spring.comparison.Dimension.Framing;
import io.registrar.spring.comparison.Dimension.Method;
import io.registrar.spring.comparison.Dimension.Protocol;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.stream.Collectors;

/** A value of each dimension: one request, and the application that it is sent to. */
record Sample(Map<Dimension<?>, Enum<?>> values) {
  static Sample draw(long seed) {
    var random = new SplittableRandom(seed);
    Map<Dimension<?>, Enum<?>> values = new LinkedHashMap<>();
    Dimension.ALL.forEach(dimension -> values.put(dimension, dimension.draw(random)));
    return new Sample(values).possible();
  }

  <T extends Enum<T>> T get(Dimension<T> dimension) {
    return dimension.type().cast(requireNonNull(values.get(dimension)));
  }

  /** The samples that are plainer in one dimension, for the same application. */
  List<Sample> plainer() {
    return Dimension.ALL.stream()
        .filter(dimension -> !dimension.equals(SETUP))
        .map(dimension -> with(dimension, dimension.plain()).possible())
        .filter(other -> !other.equals(this))
        .toList();
  }

  private Sample with(Dimension<?> dimension, Enum<?> value) {
    var changed = new LinkedHashMap<>(values);
    changed.put(dimension, value);
    return new Sample(changed);
  }

  /** Replaces the values that make no sense together. */
  private Sample possible() {
    Sample sample = this;
    if (get(PROTOCOL) == Protocol.HTTP_1_0 || get(PROTOCOL) == Protocol.HTTP_1_0_WITHOUT_HOST) {
      sample = sample.with(FRAMING, Framing.LENGTH);
    }
    if (!get(SETUP).strategy.equals("none")) {
      sample = sample.with(TRUST, ProxyFilter.NONE);
    }
    if (get(LOGIN).needsFields() && !get(BODY).hasFields()) {
      sample = sample.with(BODY, Body.FORM);
    }
    return (get(LOGIN) == Login.LOGIN_FORM ? sample.with(METHOD, Method.POST) : sample)
        .repeatable();
  }

  /** Avoids the requests that one and the same server treats now so and now so. */
  private Sample repeatable() {
    Sample sample = this;
    boolean onJetty = get(SETUP).server.equals("Jetty");
    boolean hasCookies = get(LOGIN).hasSession() || get(HEADERS).lines.contains("Cookie");
    if (!onJetty
        && hasCookies
        && get(PROTOCOL) == Protocol.HTTP_2
        && get(FRAMING) == Framing.CHUNKS_WITH_TRAILER) {
      // Tomcat adds the cookies once more when the trailer arrives.
      sample = sample.with(FRAMING, Framing.CHUNKS);
    }
    for (Dimension<BodyFilter> place : List.of(FIRST, LATE)) {
      if (onJetty && get(place).readsSome() && (get(BODY).isForm() || get(BODY).isMultipart())) {
        // Jetty parses what is left of a form, which depends on the pieces in which it arrived.
        sample = sample.with(place, BodyFilter.NONE);
      }
    }
    return sample;
  }

  /** Leaves out what is plain. */
  @Override
  public String toString() {
    return Dimension.ALL.stream()
        .filter(it -> it.equals(SETUP) || !it.plain().equals(values.get(it)))
        .map(it -> it.name() + "=" + values.get(it))
        .collect(Collectors.joining(" "));
  }
}
