package io.registrar.internal.tools.meter;

import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tags;
import io.registrar.spi.Storage;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/** Registers gauges that are NaN while their value is unknown. The first of a name stays. */
public record Gauges(MeterRegistry meters) {
  /** Reads a gauge. */
  public interface Value extends Supplier<Optional<? extends Number>> {}

  public void add(String name, String help, Value value) {
    add(name, Tags.empty(), help, value);
  }

  void add(String name, Tags tags, String help, Value value) {
    if (meters.find(name).tags(tags).gauge() == null) {
      Gauge.builder(name, () -> value.get().map(Number::doubleValue).orElse(Double.NaN))
          .description(help)
          .tags(tags)
          .register(meters);
    }
  }

  /** Adds the gauges that the storage has now, and the expiry of its certificates. */
  public void addStorage(Supplier<Optional<Storage>> storage) {
    for (String name : storage.get().map(Storage::gauges).orElse(Map.of()).keySet()) {
      add(
          "registrar.storage." + name,
          "A metric of the storage engine; see the storage's documentation.",
          () -> storage.get().map(open -> open.gauges().get(name)));
    }
    add(
        "registrar.storage.certificate.expiry.timestamp.seconds",
        "Expiry time of the storage's certificate; NaN without one.",
        () ->
            storage
                .get()
                .flatMap(open -> open.certificates().values().stream().min(Instant::compareTo))
                .map(Instant::getEpochSecond));
  }
}
