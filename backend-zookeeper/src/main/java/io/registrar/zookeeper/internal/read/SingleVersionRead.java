package io.registrar.zookeeper.internal.read;

import io.registrar.spi.StorageException;
import io.registrar.spi.StoredRecord;
import io.registrar.spi.support.Deadline;
import io.registrar.zookeeper.internal.client.EnsembleClient;
import io.registrar.zookeeper.internal.client.NoAnswerException;
import io.registrar.zookeeper.internal.node.FenceAndHead;
import io.registrar.zookeeper.internal.node.Layout;
import io.registrar.zookeeper.internal.node.NodeName;
import java.util.Collections;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Turns records read during concurrent commits into the state of a single version.
 *
 * <p>Invariant: the records read so far are the state at one position, except for the <i>dirty</i>
 * names. Each round rereads those, and looks up in the journal what was touched (written, created
 * or deleted) between that position and the newest that the round has seen. There are two ways to
 * finish:
 *
 * <ul>
 *   <li>No dirty name was touched. Then the values just read also hold at the old position, and the
 *       result is the state at the old position.
 *   <li>Otherwise everything that the round read is applied, and its newest position becomes the
 *       current one. If the round saw only one position, the dirty names are now those that were
 *       touched but not read. If there are none, the result is the state at the new position.
 * </ul>
 *
 * <p>The first case terminates when commits keep touching different records, the second when they
 * keep touching the same ones. A round rereads every record seen to change so far, as long as they
 * fit in one request, because commits can fall between requests. So a record delays termination at
 * most once: when it is touched for the first time in one round, and again in the next. The loop
 * reaches the deadline only if every round has such a record, or if the constantly changing records
 * do not fit in one request.
 *
 * <p>Used once, by one thread.
 */
final class SingleVersionRead {
  private final EnsembleClient ensemble;
  private final Layout layout;
  private final CommitJournal journal;
  private final Map<NodeName, Optional<StoredRecord>> state;
  private FenceAndHead position;
  private Set<NodeName> dirty = Set.of();

  /** What a round reads: the dirty names, and others that were seen to change. */
  private Set<NodeName> changing = Set.of();

  /**
   * @param state what was read of all nodes, or of none to get only the changes; it is updated
   * @param position no older than any of that
   */
  SingleVersionRead(
      EnsembleClient ensemble,
      Layout layout,
      Map<NodeName, Optional<StoredRecord>> state,
      FenceAndHead position) {
    this.ensemble = ensemble;
    this.layout = layout;
    this.journal = new CommitJournal(ensemble, layout);
    this.state = state;
    this.position = position;
  }

  /**
   * @param from a version up to which the state, or the caller, has every change
   * @return empty if the journal does not reach back
   */
  Optional<ConsistentRead.Image> image(long from, Deadline deadline)
      throws StorageException, NoAnswerException {
    Optional<Set<NodeName>> touched = journal.touched(from, position, deadline);
    if (touched.isPresent()) {
      dirty = touched.get();
      changing = dirty;
    }
    while (touched.isPresent() && !dirty.isEmpty()) {
      ReadRound round = ReadRound.of(ensemble, layout, changing, position, deadline);
      touched = journal.touched(position.version(), round.last(), deadline);
      if (touched.isPresent()) {
        apply(round, touched.get());
      }
    }
    return touched.map(known -> new ConsistentRead.Image(position, state));
  }

  private void apply(ReadRound round, Set<NodeName> touched) {
    if (Collections.disjoint(dirty, touched)) {
      round.found().keySet().retainAll(dirty);
      state.putAll(round.found());
      dirty = Set.of();
      return;
    }
    state.putAll(round.found());
    position = round.last();
    dirty = new HashSet<>(touched);
    if (round.hasSinglePosition()) {
      dirty.removeAll(changing);
    }
    Set<NodeName> wider = new HashSet<>(changing);
    wider.addAll(touched);
    changing = RecordFetch.fitsOneRequest(wider) ? wider : touched;
  }
}
