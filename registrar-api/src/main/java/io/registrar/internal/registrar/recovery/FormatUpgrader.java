package io.registrar.internal.registrar.recovery;

import io.registrar.Refusal;
import io.registrar.internal.base.thread.Reports;
import io.registrar.internal.registrar.edit.Draft;
import io.registrar.record.MasterInfo;
import io.registrar.spi.Storage;
import io.registrar.spi.StorageException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Upgrades the storage's format to match the registry's feature level, and records what blocks
 * that. A blocked upgrade is not an error: the older format stays in use.
 */
public final class FormatUpgrader {
  private static final Logger LOG = LoggerFactory.getLogger(FormatUpgrader.class);

  private final Storage storage;
  private volatile Optional<String> waitsFor = Optional.empty();

  public FormatUpgrader(Storage storage) {
    this.storage = storage;
  }

  /** Returns whether the storage now has the formats of this level. */
  public boolean follow(int level, Duration timeout) {
    try {
      storage.upgrade(level, timeout);
      waitsFor = Optional.empty();
    } catch (StorageException e) {
      Reports.add(
          () -> LOG.warn("the storage stays in an older format than level {} allows", level, e));
      waitsFor = Optional.of(String.valueOf(e.getMessage()));
    }
    return waitsFor.isEmpty();
  }

  /** Why the storage is still in an older format; empty if it is not. */
  public Optional<String> waitsFor() {
    return waitsFor;
  }

  /** The operation that raises the feature level, unless an older program still takes part. */
  public int raiseLevel(Draft edit, int current, int newest) throws Refusal {
    if (current < newest) {
      List<String> older = storage.olderMembers();
      if (!older.isEmpty()) {
        throw new Refusal(
            Refusal.Cause.CONFLICT,
            "the upgrade is not finished: "
                + String.join("; ", older)
                + "; upgrade them, or remove those that are permanently down");
      }
      edit.raiseLevel(newest);
      edit.decisions(
          "upgrade finished", MasterInfo.TYPE, List.of(MasterInfo.LEADING), "level " + newest);
    }
    return newest;
  }
}
