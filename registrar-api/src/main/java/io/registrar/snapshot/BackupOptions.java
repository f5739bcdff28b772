package io.registrar.snapshot;

import io.registrar.internal.base.path.GarbledPaths;
import io.registrar.internal.base.path.OddPaths;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Objects;

/**
 * [For embedders] Settings for a leader's scheduled backups.
 *
 * @param directory the destination; created if missing
 * @param interval the time between backups, even across a failover; positive
 * @param keep how many are kept, 1 or more: older ones of the same registry are deleted
 */
public record BackupOptions(Path directory, Duration interval, int keep) {
  public BackupOptions {
    Objects.requireNonNull(directory, "directory");
    OddPaths.check(directory);
    GarbledPaths.check(directory);
    if (interval.isNegative() || interval.isZero() || keep < 1) {
      throw new IllegalArgumentException(
          "the backup interval must be positive, and at least 1 backup must be kept; got "
              + interval
              + " and "
              + keep);
    }
  }
}
