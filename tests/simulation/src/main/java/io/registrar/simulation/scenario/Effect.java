package io.registrar.simulation.scenario;

import io.registrar.record.RecordType;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/**
 * Stored with every change, so that the {@link Model} learns from the storage what has taken
 * effect, and in which order.
 *
 * @param ranAt the true time, which no real operation could know
 */
record Effect(String id, long token, Request request, long result, long ranAt, Instant stamp) {
  static final RecordType<Effect> TYPE =
      RecordType.json("effect", Effect.class, Effect::id)
          .expiring(it -> Optional.of(it.stamp()), Duration.ofSeconds(20));
}
