package io.registrar.admin.internal.route;

import com.fasterxml.jackson.core.JsonGenerator;
import io.javalin.http.Context;
import io.registrar.admin.internal.access.Permission;
import io.registrar.admin.internal.http.JsonResponses;
import io.registrar.admin.internal.http.Query;
import io.registrar.admin.internal.http.Resource;
import io.registrar.admin.internal.http.Routes;
import io.registrar.admin.internal.metric.LastHour;
import io.registrar.admin.internal.metric.LastHour.Sample;
import io.registrar.admin.internal.metric.Work;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * Serves {@code /metrics/last-hour} for plotting: one array per series, with null for missing
 * samples.
 */
record LastHourResource(LastHour lastHour) implements Resource {

  @Override
  public void install(Routes routes) {
    routes.get("/metrics/last-hour", Permission.READ, this::show);
  }

  private void show(Context ctx) {
    Query.of(ctx, List.of());
    List<Sample> samples = lastHour.samples();
    JsonResponses.send(
        ctx,
        200,
        json -> {
          json.writeNumberField("stepSeconds", LastHour.STEP.toSeconds());
          json.writeArrayFieldStart("at");
          for (Sample sample : samples) {
            json.writeString(sample.at().toString());
          }
          json.writeEndArray();
          write(
              json,
              "operationsPerSecond",
              samples,
              sample -> sample.work().map(Work::operationsPerSecond));
          write(json, "commitMillisP50", samples, sample -> commits(sample).map(Work.Commits::p50));
          write(json, "commitMillisP99", samples, sample -> commits(sample).map(Work.Commits::p99));
          json.writeObjectFieldStart(lastHour.census().name());
          for (String name : lastHour.census().counts().keySet()) {
            write(
                json,
                name,
                samples,
                sample ->
                    sample.counts().map(counts -> counts.get(name)).map(Integer::doubleValue));
          }
          json.writeEndObject();
        });
  }

  private static Optional<Work.Commits> commits(Sample sample) {
    return sample.work().flatMap(Work::commits);
  }

  private static void write(
      JsonGenerator json,
      String name,
      List<Sample> samples,
      Function<Sample, Optional<Double>> value)
      throws IOException {
    json.writeArrayFieldStart(name);
    for (Sample sample : samples) {
      Optional<Double> known = value.apply(sample);
      if (known.isPresent()) {
        json.writeNumber(known.get());
      } else {
        json.writeNull();
      }
    }
    json.writeEndArray();
  }
}
