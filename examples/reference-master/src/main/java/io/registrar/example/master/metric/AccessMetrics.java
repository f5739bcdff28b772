package io.registrar.example.master.metric;

import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.binder.MeterBinder;
import io.registrar.example.master.access.AccessRules;
import io.registrar.example.master.access.Authorizer;
import io.registrar.example.master.access.TlsFiles;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.function.ToDoubleFunction;

/** Metrics of HTTP access control. Thread-safe. */
@Singleton
public final class AccessMetrics implements MeterBinder {
  private static final String DAYS_LEFT = "http/certificate_days_left";

  private final Authorizer authorizer;
  private final Optional<TlsFiles> tls;

  @Inject
  AccessMetrics(Authorizer authorizer, AccessRules rules) {
    this.authorizer = authorizer;
    this.tls = rules.tls();
  }

  /** Adds the metrics by name. */
  public void writeTo(Map<String, Number> metrics) {
    metrics.put("http/refused", authorizer.refused());
    metrics.put("http/tolerated", authorizer.tolerated());
    metrics.put("http/without_tls", authorizer.withoutTls());
    tls.ifPresent(files -> metrics.put(DAYS_LEFT, daysLeft(files)));
  }

  @Override
  public void bindTo(MeterRegistry registry) {
    count(registry, "http.refused", Authorizer::refused, "Requests refused by access control.");
    count(
        registry,
        "http.tolerated",
        Authorizer::tolerated,
        "Allowed requests that would be refused if authentication were enforced.");
    count(registry, "http.without.tls", Authorizer::withoutTls, "Requests that came without TLS.");
    tls.ifPresent(
        files ->
            Gauge.builder(
                    DAYS_LEFT.replace('/', '.').replace('_', '.'), files, AccessMetrics::daysLeft)
                .description("Days until the HTTPS certificate expires.")
                .register(registry));
  }

  private void count(
      MeterRegistry registry, String name, ToDoubleFunction<Authorizer> value, String help) {
    FunctionCounter.builder(name, authorizer, value).description(help).register(registry);
  }

  private static long daysLeft(TlsFiles files) {
    return files.left(Instant.now()).toDays();
  }
}
