package io.registrar.campaign.check;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Checks that one order of the writes explains all that was seen. Each write stores its own
 * position, so there is no order to search for: the checker replays the one that was shown.
 */
final class Checker {
  private final List<Call> calls;
  private final List<Sighting> sightings;
  private final List<CurrentRead> reads;
  private final Map<Long, History.Place> order;

  // By position, and what a cell was set to at which positions.
  private final List<State> states = new ArrayList<>(List.of(State.EMPTY));
  private final List<Call> effects = new ArrayList<>();
  private final Map<Long, Long> positionOfWrite = new HashMap<>();
  private final Map<Integer, TreeMap<Long, Write>> cells = new HashMap<>();

  Checker(
      List<Call> calls,
      List<Sighting> sightings,
      List<CurrentRead> reads,
      Map<Long, History.Place> order) {
    this.reads = reads;
    this.calls = calls;
    this.sightings = sightings;
    this.order = order;
  }

  void check(State last) {
    replay(last.position());
    if (!states.get(states.size() - 1).equals(last)) {
      throw new Violation(
          "the final state is not that of its writes", last, states.get(states.size() - 1));
    }
    calls.forEach(call -> checkAnswer(call, last));
    checkRealTime();
    checkSightings(last);
    CurrentReadRules rules = new CurrentReadRules(calls);
    calls.forEach(rules::checkRefusal);
    for (CurrentRead read : reads) {
      read.state().ifPresent(state -> requireTrue(state, read, last));
      rules.check(read);
    }
  }

  private void replay(long end) {
    Map<Long, Call> unplaced = new HashMap<>();
    calls.forEach(call -> unplaced.merge(call.write().number(), call, Checker::likelierCause));
    for (long position = 1; position <= end; position++) {
      History.Place place = order.get(position);
      if (place == null) {
        throw new Violation("no answer and no listener showed the write at position " + position);
      }
      Call call = unplaced.remove(place.write());
      if (call == null) {
        throw new Violation("a write took effect twice, or was never sent", place);
      } else if (!mayHaveTakenEffect(call)) {
        throw new Violation("a write that was reported as without effect took effect", call, place);
      }
      apply(call, position);
    }
  }

  /** Of two sendings of one write: the one that says so, or else the first that may have. */
  private static Call likelierCause(Call one, Call other) {
    Comparator<Call> likelier =
        Comparator.<Call, Boolean>comparing(call -> !(call.answer() instanceof Answer.Applied))
            .thenComparing(call -> !mayHaveTakenEffect(call))
            .thenComparing(Call::began);
    return likelier.compare(one, other) <= 0 ? one : other;
  }

  private static boolean mayHaveTakenEffect(Call call) {
    return call.answer() instanceof Answer.Applied || call.answer() instanceof Answer.Unknown;
  }

  private void apply(Call call, long position) {
    Write write = call.write();
    Optional<Write> old = setter(write.cell(), position - 1);
    if (write.expected() != Write.ANY && write.expected() != value(old)) {
      throw new Violation("a compare-and-set took effect on another value", call, old);
    }
    cells.computeIfAbsent(write.cell(), cell -> new TreeMap<>()).put(position, write);
    State before = states.get(states.size() - 1);
    long sum = before.cells() - share(old) + share(setter(write.cell(), position));
    states.add(new State(position, State.chained(before.chain(), write.number()), sum));
    effects.add(call);
    positionOfWrite.put(write.number(), position);
  }

  private void checkAnswer(Call call, State last) {
    int cell = call.write().cell();
    if (call.answer() instanceof Answer.Applied applied) {
      if (applied.position() > last.position()) {
        throw new Violation("an acknowledged write is lost", call, "the final " + last);
      } else if (effects.get((int) applied.position() - 1) != call) {
        throw new Violation("a write was acknowledged at another position than it has", call);
      } else if (applied.found() != value(setter(cell, applied.position() - 1))) {
        throw new Violation(
            "a write saw another value than it replaced",
            call,
            setter(cell, applied.position() - 1));
      }
    } else if (call.answer() instanceof Answer.Repeated repeated) {
      Long position = positionOfWrite.get(call.write().number());
      if (position == null) {
        throw new Violation("a repeat was acknowledged, but its write is lost", call);
      }
      Answer first = new Answer.Applied(position, value(setter(cell, position - 1)));
      if (!repeated.first().equals(first)) {
        throw new Violation("a repeat got another result than the first", call, first);
      }
    } else if (call.answer() instanceof Answer.Refused refused) {
      if (refused.position() > last.position()
          || states.get((int) refused.position()).chain() != refused.chain()) {
        throw new Violation("a write was refused because of a state that never took effect", call);
      } else if (refused.found() != value(setter(cell, refused.position()))
          || refused.found() == call.write().expected()) {
        throw new Violation("a write was refused wrongly", call, setter(cell, refused.position()));
      } else if (positionOfWrite.getOrDefault(call.write().number(), Long.MAX_VALUE)
          <= refused.position()) {
        throw new Violation("a repeat was refused after its write had taken effect", call);
      }
    }
  }

  /** A write comes after all that were acknowledged before it began. */
  private void checkRealTime() {
    Call latest = null;
    for (Call call : effects) {
      if (call.answer() instanceof Answer.Applied
          && latest != null
          && call.ended() < latest.began()) {
        throw new Violation(
            "a write comes after one that began later than its answer", call, latest);
      }
      latest = latest == null || call.began() > latest.began() ? call : latest;
    }
  }

  private void checkSightings(State last) {
    Map<String, Sighting> previous = new HashMap<>();
    for (Sighting sighting : sightings) {
      requireTrue(sighting.state(), sighting, last);
      Sighting before = previous.put(sighting.by(), sighting);
      if (before != null && before.state().position() > sighting.state().position()) {
        throw new Violation("a reader or listener went back", before, sighting);
      }
    }
  }

  private void requireTrue(State shown, Object source, State last) {
    if (shown.position() > last.position()) {
      throw new Violation("a state that was shown is taken back", source, "the final " + last);
    }
    State real = states.get((int) shown.position());
    if (!real.equals(shown)) {
      throw new Violation("a state that was shown is not that of its position", source, real);
    }
  }

  /** The write whose value a cell has at a position; empty if it has none. */
  private Optional<Write> setter(int cell, long position) {
    return Optional.ofNullable(cells.get(cell))
        .map(writes -> writes.floorEntry(position))
        .map(Map.Entry::getValue)
        .filter(write -> write.bytes() != Write.REMOVE);
  }

  private static long value(Optional<Write> setter) {
    return setter.map(Write::number).orElse(0L);
  }

  private static long share(Optional<Write> setter) {
    return setter.map(it -> State.share(it.cell(), it.number(), it.bytes())).orElse(0L);
  }
}
