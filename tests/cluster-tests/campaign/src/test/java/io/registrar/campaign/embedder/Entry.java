package io.registrar.campaign.embedder;

import io.registrar.campaign.check.State;
import io.registrar.record.RecordType;
import java.util.stream.Stream;

/**
 * The embedder's only type of record. It is a cell, a slot of the trail of recent writes, or the
 * head, which is a copy of the last of those.
 *
 * @param write the number of the write that stored it
 */
public record Entry(String id, long write, long position, long chain, String padding) {
  public static final RecordType<Entry> TYPE = RecordType.json("entry", Entry.class, Entry::id);
  static final String HEAD = "head";
  static final String CELL = "cell/";
  static final String TRAIL = "trail/";

  /** Sums up entries, in any order. Those of the trail may be left out. */
  public static State state(Stream<Entry> entries) {
    return entries.reduce(
        State.EMPTY,
        Entry::add,
        (one, other) -> {
          throw new IllegalStateException("not for parallel streams");
        });
  }

  private static State add(State state, Entry entry) {
    if (entry.id.equals(HEAD)) {
      return new State(entry.position, entry.chain, state.cells());
    } else if (!entry.id.startsWith(CELL)) {
      return state;
    }
    int cell = Integer.parseInt(entry.id.substring(CELL.length()));
    long share = State.share(cell, entry.write, entry.padding.length());
    return new State(state.position(), state.chain(), state.cells() + share);
  }
}
