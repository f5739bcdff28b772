package io.registrar.example.scheduler;

import io.registrar.Refusal;
import io.registrar.RegistryEdit;
import io.registrar.record.RecordType;
import java.time.Duration;
import java.time.Instant;
import java.util.Locale;
import java.util.Optional;

/**
 * An entry of the outbox, for readers that need every event. A watch may merge changes.
 *
 * @param id a fencing token in 19 digits, so that ids sort in the order of the events
 */
record JobEvent(String id, String text, Instant at) {
  static final RecordType<JobEvent> TYPE =
      RecordType.json("job-event", JobEvent.class, JobEvent::id)
          .expiring(event -> Optional.of(event.at()), Duration.ofDays(1));

  static void add(RegistryEdit edit, String text) throws Refusal {
    String id = String.format(Locale.ROOT, "%019d", edit.fencingToken());
    edit.put(TYPE, new JobEvent(id, text, edit.now()));
  }
}
