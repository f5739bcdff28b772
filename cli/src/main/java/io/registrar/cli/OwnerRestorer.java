package io.registrar.cli;

import static java.nio.file.LinkOption.NOFOLLOW_LINKS;
import static java.nio.file.StandardOpenOption.READ;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.SecureDirectoryStream;
import java.nio.file.attribute.PosixFileAttributeView;
import java.nio.file.attribute.PosixFileAttributes;
import java.nio.file.attribute.UserPrincipal;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Gives a directory's owner the files that root has made in it since it was read.
 *
 * <p>The owner can replace any path with a symbolic link at any time. Every directory is therefore
 * opened, and every owner changed, relative to an open parent and without following links.
 */
final class OwnerRestorer {
  private static final Logger LOG = LoggerFactory.getLogger(OwnerRestorer.class);
  private static final Path ITSELF = Path.of(".");

  private final Path top;
  private final PosixFileAttributes original;
  private final UserPrincipal root;
  private final Set<Path> before = new HashSet<>();

  @FunctionalInterface
  private interface Visitor {
    void visit(Path path, SecureDirectoryStream<Path> parent, Path name) throws IOException;
  }

  /** Reads the tree at a real path. */
  OwnerRestorer(Path top) throws IOException {
    this.top = top;
    root = top.getFileSystem().getUserPrincipalLookupService().lookupPrincipalByName("root");
    try (SecureDirectoryStream<Path> directory = open(top)) {
      original = view(directory).readAttributes();
      for (Path entry : directory) {
        visitRootFiles(directory, entry, (path, parent, name) -> before.add(path));
      }
    }
  }

  /** Whether this platform can work relative to open directories, as Linux can. */
  static boolean isSupported(Path directory) throws IOException {
    try (DirectoryStream<Path> stream = Files.newDirectoryStream(directory)) {
      return stream instanceof SecureDirectoryStream;
    }
  }

  /**
   * Restores the owner of each top-level entry that has a new file in it, including what a killed
   * run left there. Root's other entries are not part of the storage and keep their owner.
   */
  void restore() throws IOException {
    try (SecureDirectoryStream<Path> directory = open(top)) {
      for (Path entry : directory) {
        Set<Path> files = new HashSet<>();
        visitRootFiles(directory, entry, (path, parent, name) -> files.add(path));
        if (!before.containsAll(files)) {
          visitRootFiles(directory, entry, (path, parent, name) -> restoreOwner(parent, name));
        }
      }
      if (view(directory).getOwner().equals(root)) { // 'log recover' replaces the directory itself
        restoreOwner(directory, ITSELF);
      }
    }
  }

  /** The shell command to run if {@link #restore} fails. */
  String chownCommand() {
    return "chown -R " + original.owner().getName() + ":" + original.group().getName() + " " + top;
  }

  /** Syncs the change, or a power cut could leave a file that the master cannot open. */
  private void restoreOwner(SecureDirectoryStream<Path> parent, Path name) throws IOException {
    PosixFileAttributeView file = view(parent, name);
    // Opened first, because root in a container may lack the right to read another user's file.
    try (var channel = (FileChannel) parent.newByteChannel(name, Set.of(READ, NOFOLLOW_LINKS))) {
      file.setGroup(original.group());
      file.setOwner(original.owner());
      try {
        channel.force(true);
      } catch (IOException e) { // the other files still need their owner
        LOG.warn(
            "the new owner of {} in {} may not survive a power cut: {}", name, top, e.toString());
      }
    }
  }

  /** Visits children first, so that a directory stays root's until its contents are done. */
  private void visitRootFiles(SecureDirectoryStream<Path> parent, Path path, Visitor visitor)
      throws IOException {
    Path name = path.getFileName();
    try {
      PosixFileAttributes found = view(parent, name).readAttributes();
      if (found.isDirectory()) {
        try (SecureDirectoryStream<Path> directory =
            parent.newDirectoryStream(name, NOFOLLOW_LINKS)) {
          for (Path entry : directory) {
            visitRootFiles(directory, entry, visitor);
          }
          if (view(directory).getOwner().equals(root)) {
            visitor.visit(path, directory, ITSELF);
          }
        }
      } else if (found.isRegularFile() && found.owner().equals(root) && hasOneLink(path, found)) {
        visitor.visit(path, parent, name);
      }
    } catch (NoSuchFileException e) {
      LOG.debug("a running master has deleted {}", path, e);
    }
  }

  /** The link count is only available by path, so check that the path led to the same file. */
  private static boolean hasOneLink(Path path, PosixFileAttributes file) throws IOException {
    return Files.readAttributes(path, "unix:nlink,fileKey", NOFOLLOW_LINKS)
        .equals(Map.of("nlink", 1, "fileKey", file.fileKey()));
  }

  private static SecureDirectoryStream<Path> open(Path directory) throws IOException {
    Path above = directory.getParent();
    if (above == null) {
      return (SecureDirectoryStream<Path>) Files.newDirectoryStream(directory);
    }
    try (SecureDirectoryStream<Path> parent = open(above)) {
      return parent.newDirectoryStream(directory.getFileName(), NOFOLLOW_LINKS);
    }
  }

  private static PosixFileAttributeView view(SecureDirectoryStream<Path> parent, Path name) {
    return parent.getFileAttributeView(name, PosixFileAttributeView.class, NOFOLLOW_LINKS);
  }

  private static PosixFileAttributeView view(SecureDirectoryStream<Path> directory) {
    return directory.getFileAttributeView(PosixFileAttributeView.class);
  }
}
