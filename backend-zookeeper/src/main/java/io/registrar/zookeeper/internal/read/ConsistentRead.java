package io.registrar.zookeeper.internal.read;

import io.registrar.internal.base.thread.Reports;
import io.registrar.spi.StorageException;
import io.registrar.spi.StoredRecord;
import io.registrar.spi.support.Deadline;
import io.registrar.zookeeper.internal.client.EnsembleClient;
import io.registrar.zookeeper.internal.client.NoAnswerException;
import io.registrar.zookeeper.internal.node.FenceAndHead;
import io.registrar.zookeeper.internal.node.JournalEntry;
import io.registrar.zookeeper.internal.node.Layout;
import io.registrar.zookeeper.internal.node.NodeName;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads one version's state while others commit (rule 4.2): first everything, then in passes what
 * the {@link RecordWatcher} has named meanwhile. The passes get shorter as long as records are read
 * faster than they change. After a short one, {@link SingleVersionRead} makes exactly one version
 * of the result, which is then recent enough for a feed to continue it. Used by one thread.
 */
public final class ConsistentRead {
  private static final Logger LOG = LoggerFactory.getLogger(ConsistentRead.class);

  /** A pass beside so few commits leaves most of the journal to the catch-up and the feed. */
  private static final int FEW_COMMITS = JournalEntry.SLOTS / 16;

  /** What was read: a position, and what each node that was read holds at its version. */
  public record Image(FenceAndHead at, Map<NodeName, Optional<StoredRecord>> nodes) {
    public List<StoredRecord> records() {
      return nodes.values().stream().flatMap(Optional::stream).toList();
    }
  }

  private final EnsembleClient ensemble;
  private final Layout layout;
  private final HeadReader nodes;
  private final RecordWatcher watcher;

  public ConsistentRead(
      EnsembleClient ensemble, Layout layout, HeadReader nodes, RecordWatcher watcher) {
    this.ensemble = ensemble;
    this.layout = layout;
    this.nodes = nodes;
    this.watcher = watcher;
  }

  /** An image no older than any commit that was acknowledged before the call. */
  public Image take(Deadline deadline) throws StorageException, NoAnswerException {
    while (true) {
      try (RecordWatcher.Changes changes = watcher.begin(deadline)) {
        Optional<Image> image = attempt(changes, deadline);
        if (image.isPresent()) {
          return image.get();
        }
      }
      Reports.add(
          () ->
              LOG.info(
                  "reading {} begins again: it had no watch on the records for a while, as after a lost"
                      + " connection, and the journal cannot tell what has changed",
                  layout.root()));
    }
  }

  /** Invariant: each node was read after the last commit up to {@code from} that touched it. */
  private Optional<Image> attempt(RecordWatcher.Changes changes, Deadline deadline)
      throws StorageException, NoAnswerException {
    FenceAndHead from = nodes.latest(deadline);
    NodeListing listing = NodeListing.of(ensemble, layout, layout.buckets(), from, deadline);
    ReadRound pass =
        ReadRound.of(ensemble, layout, listing.records(), listing.position(), deadline);
    Map<NodeName, Optional<StoredRecord>> state = pass.found();
    long commitsBefore = Long.MAX_VALUE;
    while (true) {
      // The pass's own positions are older by the time that its responses took to arrive.
      FenceAndHead now = pass.last().orLater(nodes.readLocal(deadline));
      Optional<Set<NodeName>> changed = changes.take();
      long commits = now.version() - from.version();
      if (commits <= FEW_COMMITS || commits >= commitsBefore || changed.isEmpty()) {
        Optional<Image> image =
            new SingleVersionRead(ensemble, layout, state, now).image(from.version(), deadline);
        if (image.isPresent() || changed.isEmpty()) {
          return image;
        }
      }
      from = now;
      commitsBefore = commits;
      pass = ReadRound.of(ensemble, layout, changed.get(), from, deadline);
      // Records that come and go must not add up.
      pass.found()
          .forEach(
              (name, found) -> state.compute(name, (it, old) -> found.isEmpty() ? null : found));
    }
  }
}
