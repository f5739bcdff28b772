package io.registrar.simulation.scenario;

import io.registrar.leader.ElectorBuilder;
import io.registrar.leader.LeaderListener;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

/**
 * One release of the application. It has a migration to each of its schemas from the one before. If
 * a schema comes again, that is an inverse migration.
 */
record Program(List<Schema> schemas) {
  static final Program FIRST = new Program(Schema.ALL.subList(0, 1));

  /** The number of its last migration. */
  int version() {
    return schemas.size() - 1;
  }

  Schema schema() {
    return schemas.get(version());
  }

  Program then(Schema next) {
    return new Program(Stream.concat(schemas.stream(), Stream.of(next)).toList());
  }

  ElectorBuilder install(ElectorBuilder builder) {
    for (int i = 1; i <= version(); i++) {
      builder.migrations(schemas.get(i).from(schemas.get(i - 1), i));
    }
    Schema own = schema();
    return builder
        .types(own.counters, own.jobs, own.timers, own.leases, Effect.TYPE)
        .operations(own.call)
        .listener(
            LeaderListener.every(
                Duration.ofSeconds(30),
                registrar -> registrar.applyAndWait(edit -> edit.count(own.jobs)).result()));
  }
}
