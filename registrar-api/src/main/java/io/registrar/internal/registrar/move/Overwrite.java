package io.registrar.internal.registrar.move;

import io.registrar.RegistryLoss;
import io.registrar.RegistryState;
import io.registrar.internal.base.backend.NoRecord;
import io.registrar.internal.base.value.Formats;
import io.registrar.internal.registrar.edit.Tokens;
import io.registrar.internal.registrar.header.RegistryHeader;
import io.registrar.spi.Batch;
import io.registrar.spi.Floor;
import io.registrar.spi.Header;
import io.registrar.spi.IncompatibleException;
import io.registrar.spi.RecordKey;
import io.registrar.spi.Snapshot;
import io.registrar.spi.Storage;
import io.registrar.spi.StorageException;
import io.registrar.spi.StorageSession;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Empties a storage for an import that replaces its registry. The first deletion commits together
 * with the new registry's header, which no master leads, and which names the loss of the former.
 *
 * @param registry the id of the former registry
 */
public record Overwrite(Storage target, String registry, Duration timeout) {
  private static final String OWNER = "a restore in place";

  /** Within every storage's limits, even with the longest ids. */
  private static final int DELETED_AT_ONCE = 500;

  /** The header's takeovers and the name of a loss have 18 digits for a version. */
  private static final long LAST_VERSION = 999_999_999_999_999_999L;

  /** The gap that a restore skips, and as many commits after it. */
  private static final long ROOM = 2 * Formats.AHEAD;

  /** Keeps the former registry. */
  @FunctionalInterface
  public interface Saver {
    /** Returns only once the records are safe on a disk. */
    void save(Snapshot former) throws StorageException, IOException;
  }

  /**
   * Refuses a restore that would use up the fencing tokens. A registry that has none left may have
   * a program that takes none, so it only needs versions.
   *
   * @param backup the position of the backup's tokens
   */
  public static void requireRoom(RegistryLoss loss, long backup) throws IncompatibleException {
    boolean hasTokens = loss.version() <= Tokens.LAST_POSITION;
    long most = (hasTokens ? Tokens.LAST_POSITION : LAST_VERSION) - ROOM;
    // A position that has overflowed is negative.
    if (Math.min(loss.version(), backup) < 0 || Math.max(loss.version(), backup) > most) {
      throw new IncompatibleException(
          "the version of registry "
              + loss.registry()
              + " or of the backup is so high that a restore in place would leave no "
              + (hasTokens ? "fencing tokens" : "versions")
              + "; nothing was changed. Use 'registrar put-back', or restore an early backup into"
              + " an empty registry, with new work directories. Tokens then go back to that"
              + " backup's, so reset whatever checks them");
    }
  }

  /** Only the restore in place that began it knows what is left to delete, and what was lost. */
  public static void requireNoneCutOff(Snapshot found) throws IncompatibleException {
    if (!found.header().isEmpty()) {
      requireNoneCutOff(RegistryHeader.of(found.header()));
    }
  }

  private static void requireNoneCutOff(RegistryHeader there) throws IncompatibleException {
    Optional<String> former = beingReplaced(there);
    if (former.isPresent()) {
      throw new IncompatibleException(
          "the target holds a restore in place that was cut off; to complete it, give --overwrite="
              + former.get()
              + " and --save=FILE");
    }
  }

  /**
   * The id of the registry that an unfinished restore in place replaces. Any other import accepts a
   * loss only with its last commit.
   */
  public static Optional<String> beingReplaced(RegistryHeader there) {
    return there
        .latestLoss()
        .filter(loss -> there.state() == RegistryState.IMPORTING)
        .map(RegistryLoss::registry);
  }

  /** What is lost as things stand. Fences nobody. */
  public RegistryLoss loss() throws StorageException {
    try (Snapshot found = target.read(timeout)) {
      return lossIn(found);
    }
  }

  private RegistryLoss lossIn(Snapshot found) throws IncompatibleException {
    RegistryHeader there = RegistryHeader.of(found.header());
    if (!beingReplaced(there).equals(Optional.of(registry))) {
      requireNoneCutOff(there);
    }
    if (!there.registry().equals(registry)) {
      return there.lossOf(registry).orElseThrow(() -> another(there));
    }
    there.requireKnownLevel();
    if (there.state() != RegistryState.ACTIVE) {
      throw new IncompatibleException(there.inactivity() + ", so it cannot be overwritten");
    }
    return new RegistryLoss(registry, found.epoch(), found.version() + there.tokenOffset());
  }

  private IncompatibleException another(RegistryHeader there) {
    return new IncompatibleException(
        "the target holds the registry "
            + there.registry()
            + ", and not "
            + registry
            + "; nothing was changed");
  }

  /**
   * Deletes all records, unless the former registry has been replaced completely.
   *
   * @param next the new registry's first header
   * @return the loss, which the import must accept
   */
  public RegistryLoss empty(RegistryHeader next, Header unknownFields, Saver saver)
      throws StorageException, IOException {
    try (Snapshot found = target.read(timeout)) {
      if (isReplaced(found)) {
        return lossIn(found);
      }
    }
    try (StorageSession session = target.acquire(OWNER, Floor.NONE, timeout)) {
      RegistryLoss loss;
      RegistryHeader there;
      try (Snapshot former = session.snapshot()) {
        loss = lossIn(former);
        if (isReplaced(former)) {
          return loss;
        }
        there = RegistryHeader.of(former.header());
        if (there.registry().equals(registry)) {
          saver.save(former);
        }
      }
      deleteAll(session, next.withLossesOf(there).accepting(loss, 0).write(unknownFields));
      return loss;
    }
  }

  private boolean isReplaced(Snapshot found) throws IncompatibleException {
    RegistryHeader there = RegistryHeader.of(found.header());
    return !there.registry().equals(registry) && there.state() != RegistryState.IMPORTING;
  }

  private void deleteAll(StorageSession session, Header header) throws StorageException {
    List<RecordKey> keys = new ArrayList<>();
    try (Snapshot all = target.read(timeout)) {
      for (var next = all.next(); next.isPresent(); next = all.next()) {
        keys.add(next.get().key());
      }
    }
    keys.add(NoRecord.KEY); // so that the header commits in any case
    for (int from = 0; from < keys.size(); from += DELETED_AT_ONCE) {
      Batch.Builder batch = Batch.of(header);
      keys.subList(from, Math.min(keys.size(), from + DELETED_AT_ONCE)).forEach(batch::delete);
      session.commit(batch.build(), timeout);
    }
  }
}
