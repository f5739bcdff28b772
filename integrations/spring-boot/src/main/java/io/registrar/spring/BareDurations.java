package io.registrar.spring;

import java.util.List;
import java.util.OptionalLong;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.core.env.Environment;

/** Boot reads a duration without a unit as milliseconds, which its writer seldom means. */
final class BareDurations {
  private static final Logger LOG = LoggerFactory.getLogger(BareDurations.class);
  private static final List<String> TIMEOUTS =
      List.of(
          "fetch-timeout",
          "store-timeout",
          "operation-limit",
          "copy-age",
          "patience",
          "forward.hold",
          "forward.timeout",
          "forward.linger");

  private BareDurations() {}

  /**
   * @throws IllegalArgumentException if it would delete the history
   */
  static void check(Environment settings) {
    OptionalLong kept = bareBelow(60_000, settings, "decisions-kept");
    if (kept.isPresent()) {
      long n = kept.getAsLong();
      throw new IllegalArgumentException(
          "registrar.decisions-kept="
              + n
              + " has no unit, so it would mean milliseconds and delete the history."
              + " Add the unit, such as "
              + n
              + "d for days.");
    }
    for (String name : TIMEOUTS) {
      bareBelow(1_000, settings, name)
          .ifPresent(
              n ->
                  LOG.warn(
                      "registrar.{}={} has no unit, so it means milliseconds. Write {}s or {}ms.",
                      name,
                      n,
                      n,
                      n));
    }
  }

  private static OptionalLong bareBelow(long limit, Environment settings, String name) {
    String text = Binder.get(settings).bind("registrar." + name, String.class).orElseGet(() -> "");
    return Stream.of(text.strip())
        .filter(bare -> bare.matches("\\+?0*[0-9]{1,9}"))
        .mapToLong(Long::parseLong)
        .filter(n -> n > 0 && n < limit)
        .findAny();
  }
}
