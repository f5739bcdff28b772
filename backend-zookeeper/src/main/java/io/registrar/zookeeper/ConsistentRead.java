package io.registrar.zookeeper;

import io.registrar.spi.StorageException;
import io.registrar.spi.StoredRecord;
import io.registrar.spi.support.Deadline;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Reads one version's state while others commit (rule 4.2): first everything, then again what the
 * journal says was changed meanwhile, until what was read is exactly one version's. Used by one
 * thread.
 */
final class ConsistentRead {
  /** What was read: a position, and what each node that was read holds at its version. */
  record Image(FenceAndHead at, Map<NodeName, Optional<StoredRecord>> nodes) {
    List<StoredRecord> records() {
      return nodes.values().stream().flatMap(Optional::stream).toList();
    }
  }

  private final EnsembleClient ensemble;
  private final Layout layout;
  private final HeadReader nodes;

  ConsistentRead(EnsembleClient ensemble, Layout layout, HeadReader nodes) {
    this.ensemble = ensemble;
    this.layout = layout;
    this.nodes = nodes;
  }

  /** An image no older than any commit that was acknowledged before the call. */
  Image take(Deadline deadline) throws StorageException, NoAnswerException {
    while (true) {
      FenceAndHead from = nodes.latest(deadline);
      NodeListing listing = NodeListing.of(ensemble, layout, layout.buckets(), from, deadline);
      ReadRound everything =
          ReadRound.of(ensemble, layout, listing.records(), listing.position(), deadline);
      Optional<Image> image =
          new ReadCatchUp(ensemble, layout, everything).image(from.version(), deadline);
      if (image.isPresent()) {
        return image.get();
      }
    }
  }
}
