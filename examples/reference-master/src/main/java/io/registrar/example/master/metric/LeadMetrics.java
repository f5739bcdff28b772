package io.registrar.example.master.metric;

import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.binder.MeterBinder;
import io.registrar.leader.LeaderEnd;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import java.util.EnumMap;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.atomic.LongAdder;

/** Counts leadership terms and why they ended. Thread-safe. */
@Singleton
public final class LeadMetrics implements MeterBinder {
  private final LongAdder begun = new LongAdder();
  private final Map<LeaderEnd.Reason, LongAdder> ended = new EnumMap<>(LeaderEnd.Reason.class);

  @Inject
  LeadMetrics() {
    for (LeaderEnd.Reason reason : LeaderEnd.Reason.values()) {
      ended.put(reason, new LongAdder());
    }
  }

  /** Counts the start of a term. */
  public void begun() {
    begun.increment();
  }

  /** Counts the end of a term. */
  public void ended(LeaderEnd why) {
    ended.getOrDefault(why.reason(), new LongAdder()).increment();
  }

  @Override
  public void bindTo(MeterRegistry registry) {
    FunctionCounter.builder("master.lead.begun", begun, LongAdder::sum)
        .description("Times this master became leader.")
        .register(registry);
    ended.forEach(
        (reason, times) ->
            FunctionCounter.builder("master.lead.ended", times, LongAdder::sum)
                .description("Times this master stopped leading, by reason.")
                .tag("reason", reason.name().toLowerCase(Locale.ROOT))
                .register(registry));
  }
}
