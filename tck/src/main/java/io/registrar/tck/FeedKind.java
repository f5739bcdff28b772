package io.registrar.tck;

import io.registrar.spi.Capability;
import io.registrar.spi.ChangeFeed;
import io.registrar.spi.Storage;
import io.registrar.spi.StorageException;
import java.util.Arrays;
import java.util.List;

/** The two feeds that a storage may have, for the rules that both must keep. */
enum FeedKind {
  EACH_COMMIT,
  MERGED;

  /** The feeds that the provider's own storage offers. */
  static List<FeedKind> of(Storage own) {
    return Arrays.stream(values()).filter(kind -> kind.isOfferedBy(own)).toList();
  }

  /** Opens the provider's own storage, or ends the test as not applicable. */
  Storage required(RegistryUnderTest underTest) throws StorageException {
    Storage own = underTest.openUnwrapped();
    if (!isOfferedBy(own)) {
      throw new NotApplicable(
          this == MERGED ? "MergedChanges is not implemented" : "CHANGES is not declared");
    }
    return own;
  }

  ChangeFeed open(Storage own, long after) throws StorageException {
    return this == MERGED
        ? own.mergedFeed().orElseThrow().mergedChanges(after)
        : own.changes(after);
  }

  private boolean isOfferedBy(Storage own) {
    return this == MERGED
        ? own.mergedFeed().isPresent()
        : own.capabilities().contains(Capability.CHANGES);
  }
}
