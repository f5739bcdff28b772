package io.registrar.admin.internal.metric;

import io.micrometer.core.instrument.Meter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.TimeGauge;
import io.micrometer.core.instrument.config.MeterFilter;
import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import io.registrar.Registrar;
import io.registrar.admin.internal.access.AccessRules;
import io.registrar.admin.internal.access.Authorizer;
import io.registrar.internal.tools.meter.ElectorMeters;
import io.registrar.leader.LeaderElector;
import io.registrar.micrometer.RegistrarMeters;
import io.registrar.watch.Watch;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;

/** The library's meters in a registry of the port's own, as Prometheus text and as flat JSON. */
public final class AdminMeters {
  private static final String FETCH = "registrar.state.fetch";

  /** The counters whose names in JSON do not follow from their own. */
  private static final Map<String, String> JSON_NAMES =
      Map.of(
          "registrar.records.written", "registrar/records_written",
          "registrar.written.bytes", "registrar/bytes_written",
          "http.without.tls", "http/without_tls");

  private static final Pattern ONLY_FOR_PROMETHEUS =
      Pattern.compile("master[.]lead[.].*|.*[.](seconds|bytes|program|by[.]state)");

  private final PrometheusMeterRegistry prometheus =
      new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
  private final RegistrarMetrics statistics = new RegistrarMetrics();
  private final RegistrarMeters meters;

  public AdminMeters(Authorizer authorizer, AccessRules rules) {
    // This port has promised a gauge under the name of the library's timer.
    prometheus
        .config()
        .meterFilter(
            MeterFilter.deny(id -> id.getName().equals(FETCH) && id.getType() == Meter.Type.TIMER));
    meters = new RegistrarMeters(prometheus);
    TimeGauge.builder(FETCH, statistics, TimeUnit.NANOSECONDS, own -> own.fetch().toNanos())
        .description("How long the recovery took to read the registry.")
        .register(prometheus);
    AccessMetrics.register(prometheus, authorizer, rules.tls());
  }

  /** Measures an elector until the result is run. */
  public Runnable watch(LeaderElector elector) {
    List<Watch> observing = List.of(elector.observe(meters), elector.observe(statistics));
    Runnable unfollow =
        new ElectorMeters(elector, prometheus)
            .register(() -> elector.registrar().map(Registrar::registry));
    return () -> {
      observing.forEach(Watch::close);
      unfollow.run();
    };
  }

  /** For more meters. */
  public MeterRegistry registry() {
    return prometheus;
  }

  public RegistrarMeters library() {
    return meters;
  }

  public RegistrarMetrics statistics() {
    return statistics;
  }

  public String scrape() {
    return prometheus.scrape();
  }

  /** The known values by the names that Apache Mesos uses, where it has them. */
  public Map<String, Number> snapshot() {
    Map<String, Number> values = new TreeMap<>();
    statistics.writeTo(values);
    for (Meter meter : prometheus.getMeters()) {
      String name = meter.getId().getName();
      boolean shown =
          JSON_NAMES.containsKey(name)
              || !name.equals(FETCH) && !ONLY_FOR_PROMETHEUS.matcher(name).matches();
      Meter.Type type = meter.getId().getType();
      if (shown && (type == Meter.Type.GAUGE || type == Meter.Type.COUNTER)) {
        double value = meter.measure().iterator().next().getValue();
        if (!Double.isNaN(value)) {
          values.put(jsonName(meter.getId()), (long) value);
        }
      }
    }
    return values;
  }

  private static String jsonName(Meter.Id id) {
    String name = JSON_NAMES.getOrDefault(id.getName(), id.getName().replace('.', '/'));
    return id.getTags().isEmpty() ? name : name + "/" + id.getTags().get(0).getValue();
  }
}
