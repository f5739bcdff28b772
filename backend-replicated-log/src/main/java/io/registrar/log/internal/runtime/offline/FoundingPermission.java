package io.registrar.log.internal.runtime.offline;

import io.registrar.disk.DurableNames;
import io.registrar.internal.base.disk.Denials;
import io.registrar.internal.base.disk.Presence;
import io.registrar.log.internal.consensus.model.DurableRecord;
import io.registrar.log.internal.port.LogPaths;
import io.registrar.log.internal.storage.LogInspector;
import io.registrar.log.node.LogOptions;
import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Lets a stopped member found a log. The permission lies on the member's volume, so a bare mount
 * point lacks it. It is a line of the ensemble file, which founding or joining a log replaces.
 */
public final class FoundingPermission {
  private FoundingPermission() {}

  /**
   * Durable on return. Idempotent.
   *
   * @throws IOException if the member runs, or has or had a log; nothing is changed then
   */
  public static void grant(LogPaths paths) throws IOException {
    Path home = paths.directory().toAbsolutePath();
    Path file = paths.ensembleFile().toAbsolutePath();
    EnsembleFile memory = EnsembleFile.at(file, LogOptions.Beginning.IF_PERMITTED);
    boolean hasStarted = Presence.exists(home);
    if (memory.ensemble().isPresent() || (hasStarted && !isBlank(home))) {
      throw new IOException(
          "this member belongs to a log already, so nothing was changed; see "
              + (hasStarted ? home : file));
    }
    if (hasStarted) { // it has noted there that it may have lost a log, and would never found one
      Denials.RETRY.move(home, SurvivingLog.unusedSibling(home, "set-aside"));
      DurableNames.sync(home.resolveSibling("."));
    }
    memory.permitFounding();
  }

  private static boolean isBlank(Path home) throws IOException {
    AtomicBoolean blank = new AtomicBoolean(true);
    try (LogInspector inspector = LogInspector.open(home)) {
      inspector.read(
          stored -> blank.compareAndSet(true, knowsNoLog(stored.record())),
          damaged -> blank.set(false));
    }
    return blank.get();
  }

  private static boolean knowsNoLog(DurableRecord stored) {
    return stored instanceof DurableRecord.Started
        || stored instanceof DurableRecord.Seen
        || (stored instanceof DurableRecord.Joined joined && joined.ensemble().isEmpty());
  }
}
