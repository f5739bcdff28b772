package io.registrar.example.master.http;

import io.javalin.http.Context;
import io.micrometer.core.instrument.binder.MeterBinder;
import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import io.registrar.example.master.access.Permission;
import io.registrar.example.master.metric.AccessMetrics;
import io.registrar.example.master.metric.MasterGauges;
import io.registrar.example.master.metric.RegistrarMetrics;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * All metrics: flat JSON by Apache Mesos's names at {@code /metrics/snapshot}, and the same numbers
 * for Prometheus at {@code /metrics}.
 */
final class MetricsResource implements Resource {
  // Every Prometheus version reads this format, regardless of its Accept header.
  private static final String TEXT_TYPE = "text/plain; version=0.0.4; charset=utf-8";

  private final RegistrarMetrics registrarMetrics;
  private final MasterGauges gauges;
  private final AccessMetrics access;
  private final PrometheusMeterRegistry prometheus =
      new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);

  /**
   * @param forPrometheus metrics that are not part of the JSON snapshot
   */
  @Inject
  MetricsResource(
      RegistrarMetrics registrarMetrics,
      MasterGauges gauges,
      AccessMetrics access,
      Set<MeterBinder> forPrometheus) {
    this.registrarMetrics = registrarMetrics;
    this.gauges = gauges;
    this.access = access;
    registrarMetrics.bindTo(prometheus);
    gauges.bindTo(prometheus);
    access.bindTo(prometheus);
    forPrometheus.forEach(more -> more.bindTo(prometheus));
  }

  @Override
  public void install(Routes routes) {
    routes.get("/metrics", Permission.READ, this::scrape);
    routes.get("/metrics/snapshot", Permission.READ, this::snapshot);
  }

  private void scrape(Context ctx) {
    Query.of(ctx, List.of());
    ctx.contentType(TEXT_TYPE).result(prometheus.scrape());
  }

  private void snapshot(Context ctx) {
    Map<String, Number> metrics = new TreeMap<>();
    registrarMetrics.writeTo(metrics);
    gauges.writeTo(metrics);
    access.writeTo(metrics);
    JsonResponses.send(
        ctx,
        200,
        json -> {
          for (Map.Entry<String, Number> metric : metrics.entrySet()) {
            json.writeObjectField(metric.getKey(), metric.getValue());
          }
        });
  }
}
