package io.registrar.simulation.scenario;

import io.registrar.Operation;
import io.registrar.Refusal;
import io.registrar.RegistryEdit;
import io.registrar.RequestKey;
import io.registrar.leader.NamedOperation;
import io.registrar.record.Keys;
import io.registrar.record.Migration;
import io.registrar.record.RecordIndex;
import io.registrar.record.RecordType;
import io.registrar.simulation.Run;
import io.registrar.simulation.scenario.Request.Verb;
import io.registrar.spi.support.Uninterruptibly;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.IntStream;

/**
 * The application's types and operations: counters, a queue, timers and leases. Schemas differ in
 * all ids, and in the kind of the timers.
 */
final class Schema {
  static final Duration RETENTION = Duration.ofSeconds(5);
  static final Duration GRACE = Duration.ofSeconds(10);
  static final List<Schema> ALL = IntStream.range(0, 4).mapToObj(Schema::new).toList();

  record Item(String id, String name, long number, Instant time) {}

  final int number;
  final RecordType<Item> counters = type("counter");
  final RecordType<Item> jobs = type("job");
  final RecordType<Item> timers;
  final RecordType<Item> leases;
  final RecordIndex<Item> queue =
      RecordIndex.of(jobs, it -> Set.of(Keys.of(it.number(), it.name())));
  final NamedOperation<Request, Long> call =
      NamedOperation.of("call", Request.class, Long.class, this::operation);

  private Schema(int number) {
    this.number = number;
    timers = type("timer-" + number).dueAt(it -> Optional.of(it.time()), it -> own(Verb.FIRE, it));
    leases =
        type("lease")
            .expiring(it -> Optional.of(it.time()), RETENTION)
            .withGrace(GRACE)
            .onExpiry(it -> own(Verb.EXPIRE, it));
  }

  Migration from(Schema former, int migration) {
    Function<Item, Item> renamed = it -> item(it.name(), it.number(), it.time());
    return Migration.of(migration, "schema " + number)
        .convert(former.counters, counters, renamed)
        .convert(former.jobs, jobs, renamed)
        .convert(former.timers, timers, renamed)
        .convert(former.leases, leases, renamed);
  }

  Operation<Long> operation(Request request) {
    Operation<Long> plain = edit -> perform(edit, request);
    return request.keyed()
        ? RequestKey.of("all", request.id(), "")
            .keptFor(Duration.ofMinutes(30))
            .once(Long.class, plain)
        : plain;
  }

  private Operation<Long> own(Verb verb, Item due) {
    return operation(new Request(verb + " " + due.name(), false, verb, due.name(), due.number()));
  }

  private long perform(RegistryEdit edit, Request request) throws Refusal {
    String name = request.name();
    long result = request.number();
    switch (request.verb()) {
      case READ -> {
        return edit.get(counters, id(name)).map(Item::number).orElse(0L);
      }
      case COUNT -> {
        result = edit.get(counters, id(name)).map(Item::number).orElse(0L) + 1;
        edit.put(counters, item(name, result, edit.now()));
      }
      case PUSH -> edit.put(jobs, item(name, result, edit.now()));
      case POP -> {
        Item head =
            edit.range(queue, "", "")
                .findFirst()
                .orElseThrow(() -> new Refusal(Refusal.Cause.UNKNOWN, "no job"));
        edit.remove(jobs, head.id());
        result = Long.parseLong(head.name());
      }
      case SET_TIMER -> edit.put(timers, item(name, result, Run.instant(result)));
      case GRANT, RENEW -> {
        if (request.verb() == Verb.RENEW && edit.get(leases, id(name)).isEmpty()) {
          throw new Refusal(Refusal.Cause.CONFLICT, "the lease has ended");
        }
        edit.put(leases, item(name, 0, edit.now()));
      }
      case BLOCK -> Uninterruptibly.sleep(Duration.ofNanos(result));
      case FIRE, EXPIRE -> {}
    }
    long token = edit.fencingToken();
    edit.put(
        Effect.TYPE,
        new Effect("" + token, token, request, result, Run.current().now(), edit.now()));
    return result;
  }

  private String id(String name) {
    return number + "/" + name;
  }

  private Item item(String name, long value, Instant time) {
    return new Item(id(name), name, value, time);
  }

  private static RecordType<Item> type(String kind) {
    return RecordType.json(kind, Item.class, Item::id);
  }
}
