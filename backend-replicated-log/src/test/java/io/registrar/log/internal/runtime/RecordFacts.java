package io.registrar.log.internal.runtime;

import io.registrar.log.internal.consensus.model.Ballot;
import io.registrar.log.internal.consensus.model.DurableRecord;
import io.registrar.log.internal.consensus.model.Entry;
import io.registrar.log.paxos.Footing;
import io.registrar.log.paxos.Position;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;

/** What a sequence of records says, read without the code under test. */
final class RecordFacts {
  private final Set<DurableRecord> records = new HashSet<>();
  private final Set<Footing> footings = new HashSet<>();
  private final NavigableMap<Position, Entry> entries = new TreeMap<>();
  private final Map<Position, Entry> staged = new HashMap<>();
  private Optional<DurableRecord.Started> started = Optional.empty();
  private Optional<Footing> footing = Optional.empty();
  private Ballot promised = Ballot.NONE;
  private boolean votes;

  void add(DurableRecord durable) {
    records.add(durable);
    if (durable instanceof DurableRecord.Started it) {
      started = Optional.of(it);
    } else if (durable instanceof DurableRecord.Promised it) {
      promised = Ballot.max(promised, it.ballot());
    } else if (durable instanceof DurableRecord.Accepted it) {
      promised = Ballot.max(promised, it.vote().ballot());
      entries.put(it.position(), it.vote().entry());
    } else if (durable instanceof DurableRecord.Learned it) {
      entries.put(it.position(), it.entry());
    } else if (durable instanceof DurableRecord.Staged it) {
      staged.put(it.position(), it.entry());
    } else if (durable instanceof DurableRecord.Installed it) {
      entries.clear();
      staged.keySet().removeIf(it.footing().base().begin()::isAfter);
      entries.putAll(staged);
      staged.clear();
      standOn(it.footing());
    } else if (durable instanceof DurableRecord.Truncated it) {
      standOn(it.footing());
    } else if (durable instanceof DurableRecord.Begun it) {
      votes = true;
      standOn(footing.orElse(it.founding().footing()));
    } else if (durable instanceof DurableRecord.VotesAfter it) {
      votes = true;
      promised = Ballot.max(promised, it.promised());
    }
  }

  private void standOn(Footing on) {
    footing = Optional.of(on);
    footings.add(on);
  }

  boolean has(DurableRecord durable) {
    return records.contains(durable);
  }

  boolean hasAny(Predicate<DurableRecord> wanted) {
    return records.stream().anyMatch(wanted);
  }

  boolean hasStoodOn(Footing on) {
    return footings.contains(on);
  }

  boolean promises(Ballot ballot) {
    return !ballot.beats(promised);
  }

  boolean reaches(Position position) {
    return !position.isAfter(entries.isEmpty() ? Position.ZERO : entries.lastKey());
  }

  Optional<Entry> entry(Position position) {
    return Optional.ofNullable(entries.get(position));
  }

  Optional<DurableRecord.Started> started() {
    return started;
  }

  Optional<Footing> footing() {
    return footing;
  }

  Ballot promised() {
    return promised;
  }

  boolean votes() {
    return votes;
  }
}
