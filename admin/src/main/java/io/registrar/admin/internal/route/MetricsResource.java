package io.registrar.admin.internal.route;

import io.javalin.http.Context;
import io.registrar.admin.internal.access.Permission;
import io.registrar.admin.internal.http.JsonResponses;
import io.registrar.admin.internal.http.Query;
import io.registrar.admin.internal.http.Resource;
import io.registrar.admin.internal.http.Routes;
import io.registrar.admin.internal.metric.AdminMeters;
import java.util.List;
import java.util.Map;

/**
 * All metrics: flat JSON by Apache Mesos's names at {@code /metrics/snapshot}, and the same numbers
 * for Prometheus at {@code /metrics}.
 */
record MetricsResource(AdminMeters meters) implements Resource {
  // Every Prometheus version reads this format, regardless of its Accept header.
  private static final String TEXT_TYPE = "text/plain; version=0.0.4; charset=utf-8";

  @Override
  public void install(Routes routes) {
    routes.get("/metrics", Permission.READ, this::scrape);
    routes.get("/metrics/snapshot", Permission.READ, this::snapshot);
  }

  private void scrape(Context ctx) {
    Query.of(ctx, List.of());
    ctx.contentType(TEXT_TYPE).result(meters.scrape());
  }

  private void snapshot(Context ctx) {
    Map<String, Number> metrics = meters.snapshot();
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
