package io.registrar.leveldb;

import io.registrar.disk.DurableNames;
import io.registrar.internal.base.disk.LockWatch;
import io.registrar.internal.base.disk.OpenedDirectory;
import io.registrar.internal.base.disk.Presence;
import io.registrar.internal.base.message.Causes;
import io.registrar.leveldb.internal.engine.Engines;
import io.registrar.leveldb.internal.engine.GuardedDatabase;
import io.registrar.leveldb.internal.files.AcknowledgedMark;
import io.registrar.leveldb.internal.files.LocalizedFileNames;
import io.registrar.leveldb.internal.files.StoreCheck;
import io.registrar.leveldb.internal.files.StoreFiles;
import io.registrar.spi.DamagedException;
import io.registrar.spi.InUseException;
import io.registrar.spi.StorageException;
import io.registrar.spi.UnavailableException;
import io.registrar.spi.support.ProcessLock;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Opens a store: takes the process lock, verifies every byte, checks free space, truncates a torn
 * tail, and only then opens LevelDB. Finally compares the head with the acknowledged mark.
 *
 * @param store what was opened
 * @param head as found in it
 */
record StoreOpener(OpenStore store, HeadEntry head) {
  private static final Logger LOG = LoggerFactory.getLogger(StoreOpener.class);

  /** How the native library's and the Java port's messages begin if the lock is already held. */
  private static final List<String> LOCKED =
      List.of("IO error: lock ", "Unable to acquire lock on ");

  /** How the engines deny files that {@link StoreCheck} has just read. */
  private static final Pattern UNSEEN = Pattern.compile("\\d+ missing files|create.if.missing");

  static StoreOpener open(
      Path directory, OpenedDirectory held, Engines.Engine engine, String pathOption)
      throws StorageException {
    // Rule 6.3. Taken before any file is read; LevelDB takes its own LOCK later.
    Path lockFile = directory.resolve("OWNER");
    ProcessLock processLock = ProcessLock.take(directory, lockFile, pathOption);
    // It opens nothing until the first write, so a failed opening need not close it.
    LockWatch lockWatch = new LockWatch(lockFile, () -> held.another().isPresent());
    boolean opened = false;
    try {
      StoreOpener opening = open(processLock, lockWatch, engine, pathOption);
      opened = true;
      return opening;
    } catch (IOException | UncheckedIOException e) {
      throw new UnavailableException(
          "the store in " + directory + " cannot be opened (" + e + "); check the disk", e);
    } finally {
      if (!opened) {
        processLock.close();
      }
    }
  }

  private static StoreOpener open(
      ProcessLock processLock, LockWatch lockWatch, Engines.Engine engine, String pathOption)
      throws IOException, StorageException {
    Path directory = processLock.store();
    LocalizedFileNames.rename(directory);
    StoreCheck check = StoreCheck.run(directory);
    DiskSpaceGuard diskSpace = new DiskSpaceGuard(directory);
    diskSpace.requireToOpen(check.logBytes(), check.tableBytes());
    check.torn().forEach(file -> LOG.info("{} ends in a torn write: truncating it", file));
    check.repair();
    if (check.hasOlderLog() && engine.isNative()) {
      check = null; // it holds the logs' contents, and the replay needs that heap
      call(Engines::replayLogs, directory, pathOption);
      check = StoreCheck.run(directory);
      check.repair();
    }
    if (engine.isNative()) {
      check.padTables();
    } else {
      check.forgetLogs(); // the replay needs that heap, and the Java engine skips no log
    }
    GuardedDatabase database =
        new GuardedDatabase(directory, call(engine::open, directory, pathOption));
    @Nullable AcknowledgedMark mark = null;
    boolean opened = false;
    try {
      StoreFiles.change(directory, () -> DurableNames.sync(directory));
      // The mark advances only after the writes that it covers are known to exist.
      mark = AcknowledgedMark.create(directory, check.acknowledged());
      OpenStore store = new OpenStore(processLock, lockWatch, database, mark, diskSpace);
      HeadEntry head = readHead(store, database, check);
      mark.moveTo(head.sequence());
      opened = true;
      return new StoreOpener(store, head);
    } finally {
      if (!opened) {
        try {
          database.close();
        } finally {
          if (mark != null) {
            mark.close();
          }
        }
      }
    }
  }

  private interface EngineStep<T> {
    T run(Path directory) throws IOException;
  }

  private static <T> T call(EngineStep<T> step, Path directory, String pathOption)
      throws IOException, StorageException {
    try {
      return step.run(directory);
    } catch (IOException | RuntimeException e) {
      String message = Causes.describe(e);
      if (LOCKED.stream().anyMatch(message::startsWith)) {
        throw new InUseException(
            directory
                + " is in use: another program holds LevelDB's LOCK there ("
                + message
                + "); if that is another program's store, choose another "
                + pathOption
                + "; otherwise stop it",
            e);
      }
      if (UNSEEN.matcher(message).find()) {
        throw new UnavailableException(
            "LevelDB has failed to list "
                + directory
                + " or to examine its file CURRENT, so it overlooks files that are there ("
                + message
                + "); check the disk",
            e);
      }
      if (message.contains("does not exist and could not be created")) {
        Presence.exists(directory); // throws the error that the Java engine has dropped
      }
      if (message.startsWith("Corruption")) {
        throw new DamagedException(
            "LevelDB refuses the store in "
                + directory
                + " ("
                + message
                + "); keep a copy of the directory, and restore it from a backup",
            e);
      }
      throw new UnavailableException(
          "LevelDB cannot open the store in " + directory + " (" + message + ")", e);
    }
  }

  /** The head, with its sequence number advanced to the last write in the files. */
  private static HeadEntry readHead(OpenStore store, GuardedDatabase database, StoreCheck check)
      throws IOException, StorageException {
    try (LevelDbSnapshot snapshot = store.snapshot()) {
      HeadEntry head = snapshot.head();
      if (head.sequence() < check.acknowledged()) {
        if (check.logsHoldAcknowledged()) {
          database.close();
          check.restoreLogs();
          throw new IOException("LevelDB has failed to list it, and so has skipped a log");
        }
        throw new DamagedException(
            "the store in "
                + store.directory()
                + " has lost writes: those up to number "
                + check.acknowledged()
                + " were acknowledged, and its head is at "
                + head.sequence()
                + "; restore the directory from a backup");
      }
      return head.at(Math.max(head.sequence(), check.lastSequence()));
    }
  }
}
