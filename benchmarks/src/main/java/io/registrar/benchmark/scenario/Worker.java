package io.registrar.benchmark.scenario;

import io.registrar.Operation;
import io.registrar.Refusal;
import io.registrar.record.AgentInfo;
import io.registrar.record.RecordType;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;

/** A record type as any embedder would declare it, with the bytes of the built-in agent. */
public record Worker(
    String id,
    String hostname,
    int port,
    Map<String, String> attributes,
    Map<String, Double> resources,
    State state,
    Optional<Instant> since,
    boolean deactivated) {
  static final RecordType<Worker> TYPE = RecordType.json("worker", Worker.class, Worker::id);

  /** A worker that is gone cannot register again. */
  public enum State {
    REGISTERED,
    GONE
  }

  public Worker {
    attributes = Map.copyOf(attributes);
    resources = Map.copyOf(resources);
  }

  /** Reads the record, decides, and replaces it, as the built-in registration does. */
  static Operation<Worker> registration(String id, AgentInfo info) {
    return edit -> {
      Optional<Worker> known = edit.get(TYPE, id);
      if (known.isPresent() && known.get().state() == State.GONE) {
        throw new Refusal(Refusal.Cause.FORBIDDEN, "the worker " + id + " is gone");
      }
      Worker worker =
          new Worker(
              id,
              info.hostname(),
              info.port(),
              info.attributes(),
              info.resources(),
              State.REGISTERED,
              Optional.empty(),
              known.isPresent() && known.get().deactivated());
      edit.put(TYPE, worker);
      return worker;
    };
  }
}
