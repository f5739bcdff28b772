package io.registrar.admin.internal.metric;

import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.MeterRegistry;
import io.registrar.admin.internal.access.Authorizer;
import io.registrar.admin.internal.access.TlsFiles;
import io.registrar.internal.tools.meter.Gauges;
import java.time.Instant;
import java.util.Optional;

/** The meters of the port's access control and certificate. */
final class AccessMetrics {
  private AccessMetrics() {}

  static void register(MeterRegistry meters, Authorizer authorizer, Optional<TlsFiles> tls) {
    FunctionCounter.builder("http.refused", authorizer, Authorizer::refused)
        .description("Requests refused by access control.")
        .register(meters);
    FunctionCounter.builder("http.tolerated", authorizer, Authorizer::tolerated)
        .description("Allowed requests that would be refused if authentication were enforced.")
        .register(meters);
    FunctionCounter.builder("http.without.tls", authorizer, Authorizer::withoutTls)
        .description("Requests that came without TLS.")
        .register(meters);
    if (tls.isPresent()) {
      Gauges gauges = new Gauges(meters);
      gauges.add(
          "http.certificate_days_left",
          "Days until the HTTPS certificate expires.",
          () -> tls.map(files -> files.left(Instant.now()).toDays()));
      gauges.add(
          "http.certificate.expiry.timestamp.seconds",
          "Expiry time of the HTTPS certificate.",
          () -> tls.map(files -> files.current().until().getEpochSecond()));
    }
  }
}
