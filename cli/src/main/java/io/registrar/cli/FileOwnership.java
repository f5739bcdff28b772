package io.registrar.cli;

import static java.nio.file.LinkOption.NOFOLLOW_LINKS;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Gives the files that root creates in a master's directories to the owner of those directories, so
 * that the master can still write them. Even a verb that only reads needs this, because opening a
 * storage creates files. Does nothing for other users, who cannot change a file's owner.
 */
public final class FileOwnership implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(FileOwnership.class);
  private static final Integer ROOT = 0;

  private final List<Tree> trees;

  /** For a verb that is ended by Ctrl-C. */
  private final Thread atExit = new Thread(this::restore, "file-ownership");

  private FileOwnership(List<Tree> trees) {
    this.trees = trees;
  }

  /** Notes who owns these directories, until {@link #close}. Other paths are ignored. */
  public static FileOwnership preserve(List<Path> directories) throws CannotRunException {
    List<Tree> trees = new ArrayList<>();
    for (Path directory : directories) {
      try {
        if (isRoot() && Files.isDirectory(directory) && !belongsToRoot(directory.toRealPath())) {
          trees.add(Tree.read(directory.toRealPath()));
        }
      } catch (IOException | UncheckedIOException e) {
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
    for (Tree tree : trees) {
      try {
        tree.restore();
      } catch (IOException | UncheckedIOException e) {
        LOG.error(
            "files were left to root ({}); before the master starts, run: chown -R {}:{} {}",
            e,
            tree.user(),
            tree.group(),
            tree.top());
      }
    }
  }

  private static boolean isRoot() {
    return "root".equals(System.getProperty("user.name"));
  }

  private static boolean belongsToRoot(Path file) throws IOException {
    return ROOT.equals(Files.getAttribute(file, "unix:uid", NOFOLLOW_LINKS));
  }

  /** Root's files and directories in a tree. Links are left out: they may lead outside it. */
  private static Set<Path> ownedByRoot(Path top) throws IOException {
    Set<Path> found = new HashSet<>();
    try {
      if (Files.isDirectory(top, NOFOLLOW_LINKS)) {
        try (Stream<Path> entries = Files.list(top)) {
          for (Path entry : entries.toList()) {
            found.addAll(ownedByRoot(entry));
          }
        }
      } else if (Files.isSymbolicLink(top) || (int) Files.getAttribute(top, "unix:nlink") > 1) {
        return found;
      }
      if (belongsToRoot(top)) {
        found.add(top);
      }
    } catch (NoSuchFileException e) {
      LOG.debug("a running master has deleted {}", top, e);
    }
    return found;
  }

  /** A directory with its owner, and what root owned in it before the verb ran. */
  private record Tree(Path top, int user, int group, Set<Path> before) {
    static Tree read(Path top) throws IOException {
      return new Tree(
          top,
          (int) Files.getAttribute(top, "unix:uid"),
          (int) Files.getAttribute(top, "unix:gid"),
          ownedByRoot(top));
    }

    /**
     * An entry with a new file in it changes hands whole, including what a killed run left there.
     * Root's other entries are no part of the storage, and stay root's.
     */
    void restore() throws IOException {
      try (Stream<Path> entries = Files.list(top)) {
        for (Path entry : entries.toList()) {
          Set<Path> files = ownedByRoot(entry);
          if (!before.containsAll(files)) {
            for (Path file : files) {
              handOver(file);
            }
          }
        }
      }
      handOver(top); // 'log recover' replaces the directory itself
    }

    private void handOver(Path file) throws IOException {
      if (belongsToRoot(file)) {
        Files.setAttribute(file, "unix:gid", group, NOFOLLOW_LINKS);
        Files.setAttribute(file, "unix:uid", user, NOFOLLOW_LINKS);
      }
    }
  }
}
