package io.registrar.log.registry;

import io.registrar.log.internal.port.HeldEntries;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The scans that hold entries. A reader may pause for any time (rule 4.3), but must not fill the
 * disk. So the log waits for it as long as for a lagging peer, and then moves the records that it
 * has not read to the heap. Thread-safe.
 */
final class OpenScans {
  private static final int MOST_SNAPSHOTS = 2;

  private record Open(RecordScan scan, long snapshotsBefore) {}

  private final RegistryStateMachine stateMachine;
  private final Map<HeldEntries, Open> open = new ConcurrentHashMap<>();

  OpenScans(RegistryStateMachine stateMachine) {
    this.stateMachine = stateMachine;
  }

  RecordScan begin(AppliedState state, HeldEntries entries) {
    RecordScan scan = new RecordScan(state, entries, () -> open.remove(entries));
    open.put(entries, new Open(scan, stateMachine.snapshots()));
    return scan;
  }

  /** Blocks on the disk. */
  void loadOverdue() {
    for (Open each : open.values()) {
      if (stateMachine.snapshots() - each.snapshotsBefore() >= MOST_SNAPSHOTS) {
        each.scan().load();
      }
    }
  }
}
