package io.registrar.log.internal.runtime.offline;

import io.registrar.disk.DurableNames;
import io.registrar.internal.base.disk.Denials;
import io.registrar.internal.base.disk.Presence;
import io.registrar.internal.base.disk.SyncedFiles;
import io.registrar.log.internal.consensus.ForcedRecovery;
import io.registrar.log.internal.consensus.model.DurableRecord;
import io.registrar.log.internal.consensus.step.RandomSource;
import io.registrar.log.internal.port.OfflineLog;
import io.registrar.log.internal.storage.DamagedRegion;
import io.registrar.log.internal.storage.LogInspector;
import io.registrar.log.internal.storage.SegmentSizes;
import io.registrar.log.internal.storage.SegmentedStore;
import io.registrar.log.paxos.EnsembleId;
import io.registrar.log.paxos.LogBase;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;

/**
 * The log of a stopped member, for forced recovery once an operator has decided that the other
 * members are permanently lost. Holds the entire log in memory. Not thread-safe.
 */
public final class SurvivingLog implements OfflineLog.RecoveryPlan {

  /** The number of records per write. */
  private static final int BATCH = 256;

  private final Path home;
  private final ForcedRecovery recovery;

  private SurvivingLog(Path home, ForcedRecovery recovery) {
    this.home = home;
    this.recovery = recovery;
  }

  /**
   * Reads a log without modifying it.
   *
   * @param directory the log's directory
   * @throws IOException if it is in use, is damaged, or cannot become a single-member log; the
   *     message says which
   */
  public static SurvivingLog read(Path directory) throws IOException {
    // The log itself is replaced, not a link to it.
    Path home = Presence.exists(directory) ? directory.toRealPath() : directory.toAbsolutePath();
    List<DurableRecord> records = new ArrayList<>();
    List<DamagedRegion> damaged = new ArrayList<>();
    try (LogInspector inspector = LogInspector.open(home)) {
      inspector.read(stored -> records.add(stored.record()), damaged::add);
    }
    if (!damaged.isEmpty()) {
      throw new IOException(
          home
              + " is damaged: "
              + damaged.get(0)
              + "; use the log of another surviving member, or if none has one, restore a backup");
    }
    try {
      return new SurvivingLog(home, ForcedRecovery.of(records));
    } catch (IllegalArgumentException e) {
      throw new IOException(
          "the log in " + home + " cannot be recovered as a single-member log: " + e.getMessage(),
          e);
    }
  }

  /** The log's state after its last entry. */
  public LogBase base() {
    return recovery.base();
  }

  @Override
  public List<String> findings() {
    LogBase base = base();
    return List.of(
        "member       " + recovery.member(),
        "members      "
            + base.membership().voters().keySet()
            + ", of which all others are given up",
        "ensemble     " + base.ensemble(),
        "entries      " + recovery.entries() + ", through position " + recovery.through().value(),
        "epoch        " + base.epoch(),
        "version      " + base.version());
  }

  @Override
  public Path forceNewEnsemble() throws IOException {
    RandomSource entropy = new SecureRandom()::nextLong;
    EnsembleId ensemble = new EnsembleId(entropy.nextLong(), entropy.nextLong());
    Path fresh = unusedSibling(home, "recovering");
    Path old = unusedSibling(home, "before-recovery");
    write(fresh, recovery.alone(ensemble, entropy));
    note(fresh.resolve(NOTE), ensemble, old);
    DurableNames.sync(fresh);
    Denials.RETRY.move(home, old);
    try {
      Denials.RETRY.move(fresh, home);
      DurableNames.sync(home.resolveSibling("."));
    } catch (IOException e) {
      throw new IOException(
          "the old log is now " + old + " and the new one " + fresh + "; rename that to " + home,
          e);
    }
    return old;
  }

  static Path unusedSibling(Path home, String what) throws IOException {
    int number = 1;
    while (Presence.exists(sibling(home, what, number))) {
      number++;
    }
    return sibling(home, what, number);
  }

  private static Path sibling(Path home, String what, int number) {
    return home.resolveSibling(home.getFileName() + "." + what + "-" + number);
  }

  private void write(Path directory, List<DurableRecord> records) throws IOException {
    int last = records.size() - 1;
    try (SegmentedStore store =
        SegmentedStore.open(directory, recovery.member().id(), SegmentSizes.DEFAULT)) {
      for (int at = 0; at <= last; at += BATCH) {
        int end = Math.min(at + BATCH, last + 1);
        store.append(records.subList(at, end), () -> checkpoint(records, end));
      }
      store.sync();
    }
  }

  /** The checkpoint for a new segment: all records before {@code end} except entries. */
  private static List<DurableRecord> checkpoint(List<DurableRecord> records, int end) {
    List<DurableRecord> checkpoint = new ArrayList<>();
    for (DurableRecord written : records.subList(0, end)) {
      if (!(written instanceof DurableRecord.Learned)) {
        checkpoint.add(written);
      }
    }
    if (records.get(end - 1) instanceof DurableRecord.Learned entry) {
      checkpoint.add(new DurableRecord.ChosenThrough(entry.position()));
    }
    return checkpoint;
  }

  private void note(Path file, EnsembleId ensemble, Path old) throws IOException {
    List<String> lines = new ArrayList<>();
    lines.add("This log was made by 'registrar log recover' on " + now() + " UTC from this one:");
    lines.addAll(findings());
    lines.add("which is kept in " + old + ".");
    lines.add("The new ensemble is " + ensemble + ", with this member alone.");
    Files.write(file, lines, StandardCharsets.UTF_8);
    SyncedFiles.sync(file);
  }

  private static Instant now() {
    return Instant.now().truncatedTo(ChronoUnit.SECONDS);
  }
}
