package io.registrar.cli;

import static java.nio.file.LinkOption.NOFOLLOW_LINKS;

import java.io.IOException;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * [Internal] Gives the files that root creates in a master's directories to the owner of those
 * directories, so that the master can still write them. Even a verb that only reads needs this,
 * because opening a storage creates files. Does nothing for other users, who cannot change a file's
 * owner.
 */
public final class FileOwnership implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(FileOwnership.class);
  private static final Integer ROOT = 0;

  private final List<OwnerRestorer> trees;

  /** For a verb that is ended by Ctrl-C. */
  private final Thread atExit = new Thread(this::restore, "file-ownership");

  private FileOwnership(List<OwnerRestorer> trees) {
    this.trees = trees;
  }

  /** Notes who owns these directories, until {@link #close}. Other paths are ignored. */
  public static FileOwnership preserve(List<Path> directories) throws CannotRunException {
    List<OwnerRestorer> trees = new ArrayList<>();
    for (Path directory : directories) {
      try {
        if (isRoot()
            && hasUnixOwners(directory)
            && Files.isDirectory(directory)
            && !belongsToRoot(directory.toRealPath())) {
          if (OwnerRestorer.isSupported(directory)) {
            trees.add(new OwnerRestorer(directory.toRealPath()));
          } else {
            LOG.warn("new files in {} will belong to root; chown them afterwards", directory);
          }
        }
      } catch (IOException | DirectoryIteratorException e) {
        throw new CannotRunException(directory + " cannot be read (" + e + ")", e);
      }
    }
    FileOwnership ownership = new FileOwnership(trees);
    Runtime.getRuntime().addShutdownHook(ownership.atExit);
    return ownership;
  }

  @Override
  public void close() {
    restore();
    try {
      Runtime.getRuntime().removeShutdownHook(atExit);
    } catch (IllegalStateException e) {
      LOG.debug("the process is already shutting down", e);
    }
  }

  private void restore() {
    for (OwnerRestorer tree : trees) {
      try {
        tree.restore();
      } catch (IOException | DirectoryIteratorException e) {
        LOG.error(
            "some files are still owned by root ({}); before the master starts, run: {}",
            e,
            tree.chownCommand());
      }
    }
  }

  private static boolean isRoot() {
    return "root".equals(System.getProperty("user.name"));
  }

  /** Elsewhere "root" is a name like any other, and new files inherit their directory's ACL. */
  private static boolean hasUnixOwners(Path directory) {
    return directory.getFileSystem().supportedFileAttributeViews().contains("unix");
  }

  private static boolean belongsToRoot(Path file) throws IOException {
    return ROOT.equals(Files.getAttribute(file, "unix:uid", NOFOLLOW_LINKS));
  }
}
