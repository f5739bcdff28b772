package io.registrar.log.internal.runtime;

import io.registrar.internal.base.thread.Daemons;
import io.registrar.log.internal.consensus.Replica;
import io.registrar.log.internal.consensus.model.Content;
import io.registrar.log.internal.consensus.step.Damage;
import io.registrar.log.internal.consensus.step.Input;
import io.registrar.log.internal.consensus.step.Output;
import io.registrar.log.internal.consensus.step.ReplicaConfig;
import io.registrar.log.internal.consensus.step.ReplicaEvent;
import io.registrar.log.internal.consensus.step.RequestId;
import io.registrar.log.paxos.Bytes;
import io.registrar.log.paxos.MemberId;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs a few failovers among three replicas that have no disk and no network. A follower has never
 * run a leader's code, and loading it would take longer than the election itself.
 */
final class ElectionWarmUp {
  private static final Logger LOG = LoggerFactory.getLogger(ElectionWarmUp.class);
  private static final AtomicBoolean STARTED = new AtomicBoolean();
  private static final int MAX_TICKS = 1_000;

  private record Event(MemberId at, Input input) {}

  private final Map<MemberId, Replica> replicas = new TreeMap<>();
  private final Deque<Event> events = new ArrayDeque<>();
  private final List<ReplicaEvent> delivered = new ArrayList<>();
  private long requests;

  /** Starts the warm-up in the background, once per process. */
  static void startOnce() {
    if (STARTED.compareAndSet(false, true)) {
      Thread thread = Daemons.unstarted("log-warm-up", () -> new ElectionWarmUp().run());
      thread.setUncaughtExceptionHandler(
          (failed, e) -> LOG.warn("the warm-up failed; the first election will be slower", e));
      thread.start();
    }
  }

  /** Lets each replica lead and commit once, and returns the version that they reach. */
  long run() {
    SortedSet<MemberId> members =
        new TreeSet<>(List.of(new MemberId(1), new MemberId(2), new MemberId(3)));
    Random seeded = new Random(1);
    for (MemberId id : members) {
      replicas.put(
          id,
          Replica.restore(
              ReplicaConfig.of(id, members), List.of(), Damage.none(), seeded::nextLong));
      events.add(new Event(id, new Input.Start()));
    }
    runUntil(() -> replicas.values().stream().allMatch(replica -> replica.base().isPresent()));
    members.forEach(this::lead);
    return version(members.last());
  }

  private void lead(MemberId id) {
    call(id, Input.Campaign::new, ReplicaEvent.Elected.class);
    call(id, Input.Read::new, ReplicaEvent.Readable.class);
    long epoch =
        call(id, request -> new Input.Acquire(request, Bytes.EMPTY, 0), ReplicaEvent.Acquired.class)
            .epoch();
    Content.Append commit = new Content.Append(epoch, version(id), version(id) + 1, Bytes.EMPTY);
    call(id, request -> new Input.Propose(request, commit), ReplicaEvent.Settled.class);
    events.add(new Event(id, new Input.Resign()));
  }

  private long version(MemberId id) {
    return replica(id).base().orElseThrow().version();
  }

  private Replica replica(MemberId id) {
    return Objects.requireNonNull(replicas.get(id));
  }

  private <D extends ReplicaEvent> D call(
      MemberId id, Function<RequestId, Input> request, Class<D> response) {
    delivered.clear();
    events.add(new Event(id, request.apply(new RequestId(++requests))));
    runUntil(() -> delivered.stream().anyMatch(response::isInstance));
    return response.cast(delivered.stream().filter(response::isInstance).findFirst().orElseThrow());
  }

  private void runUntil(BooleanSupplier condition) {
    for (int tick = 0; tick < MAX_TICKS; tick++) {
      while (!events.isEmpty()) {
        step(events.remove());
      }
      if (condition.getAsBoolean()) {
        return;
      }
      replicas.keySet().forEach(id -> events.add(new Event(id, new Input.Tick())));
    }
    throw new IllegalStateException("no progress within " + MAX_TICKS + " ticks");
  }

  private void step(Event event) {
    Output output = replica(event.at()).step(event.input());
    output
        .send()
        .forEach(
            sent -> events.add(new Event(sent.to(), new Input.Received(event.at(), sent.frame()))));
    if (!output.persist().isEmpty()) {
      events.add(new Event(event.at(), new Input.Persisted(output.sequence())));
    }
    delivered.addAll(output.deliver());
  }
}
