package io.registrar.release;

import static org.assertj.core.api.Assertions.assertThat;

import io.registrar.spi.ChangeEvent;
import io.registrar.spi.ChangeFeed;
import io.registrar.spi.MergedChanges;
import io.registrar.spi.Snapshot;
import io.registrar.spi.Storage;
import io.registrar.spi.StoredRecord;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;

/** A standby of today follows the journal that a leader of an earlier release writes. */
final class ReleasedJournal {
  private static final Duration PATIENCE = Duration.ofSeconds(60);

  private ReleasedJournal() {}

  /** Reads the last two commits of a store that nobody has written to since its release. */
  static void check(Release release, String provider, Path home, Map<String, String> options)
      throws Exception {
    if (release.compareTo(Release.SEVENTH) < 0) {
      return; // their standbys followed no journal
    }
    try (Storage storage = OpenedRegistry.open(provider, home, options)) {
      long last;
      try (Snapshot snapshot = storage.read(PATIENCE)) {
        last = snapshot.version();
      }
      try (ChangeFeed feed = ((MergedChanges) storage).mergedChanges(last - 2)) {
        ChangeEvent event = feed.next(PATIENCE);
        assertThat(event).isInstanceOf(ChangeEvent.Committed.class);
        ChangeEvent.Committed step = (ChangeEvent.Committed) event;
        assertThat(step.version()).isEqualTo(last);
        assertThat(step.batch().puts())
            .isSubsetOf(release.records())
            .map(StoredRecord::key)
            .map(key -> key.kind() + "/" + key.id())
            .contains("machine/rack-1", "job/nightly", "blob/data", "agent/later")
            .doesNotContain("agent/a1");
      }
    }
  }
}
