package io.registrar.log.internal.runtime;

import io.registrar.log.internal.port.OfflineLog;
import io.registrar.log.internal.runtime.offline.EnsembleFile;
import io.registrar.log.node.LogOptions;
import java.io.IOException;
import java.nio.file.Files;

/**
 * What a member's files say of its log, whether the member runs, is stopped or has lost its log.
 */
public final class RememberedVoters {
  private RememberedVoters() {}

  /** The number of voters, or 0 if only opening the log can tell. Locks and writes nothing. */
  public static int count(LogOptions options) throws IOException {
    // A recovery leaves the ensemble file as it was, until the next start.
    if (Files.exists(options.directory().resolve(OfflineLog.RecoveryPlan.NOTE))) {
      return 0;
    }
    return EnsembleFile.at(options.memory().toAbsolutePath(), options.beginning()).members().size();
  }
}
