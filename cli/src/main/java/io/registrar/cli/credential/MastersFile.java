package io.registrar.cli.credential;

import io.registrar.disk.SavedText;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFileAttributeView;
import java.nio.file.attribute.PosixFileAttributes;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** The masters' credentials file, with one credential per line. It is replaced atomically. */
record MastersFile(Path path) {
  private static final Set<PosixFilePermission> OWNER_ONLY =
      PosixFilePermissions.fromString("rw-------");

  /** What to do with a name's existing lines. */
  enum ExistingLines {
    KEEP,
    REMOVE
  }

  /**
   * Adds lines at the end.
   *
   * @param lines keyed by login name
   */
  void add(Map<String, String> lines, ExistingLines existing) throws IOException {
    Path real = Files.exists(path) ? path.toRealPath() : path.toAbsolutePath();
    List<String> all = new ArrayList<>();
    boolean exists = Files.exists(real);
    if (exists) {
      for (String line : SavedText.lines(real)) {
        String name = line.strip().split("\\s+", 2)[0];
        if (existing == ExistingLines.KEEP || !lines.containsKey(name)) {
          all.add(line);
        }
      }
    }
    all.addAll(lines.values());
    Path next = real.resolveSibling(real.getFileName() + ".new");
    Files.deleteIfExists(next);
    Files.createFile(next, PosixFilePermissions.asFileAttribute(OWNER_ONLY));
    Files.write(next, all);
    if (exists) {
      copyOwnership(real, next);
    }
    Files.move(next, real, StandardCopyOption.ATOMIC_MOVE);
  }

  /** Copies owner, group and permissions, because masters may run as a different user. */
  private static void copyOwnership(Path file, Path next) throws IOException {
    PosixFileAttributes original = Files.readAttributes(file, PosixFileAttributes.class);
    PosixFileAttributeView view = Files.getFileAttributeView(next, PosixFileAttributeView.class);
    PosixFileAttributes current = view.readAttributes();
    if (!current.group().equals(original.group())) {
      view.setGroup(original.group());
    }
    if (!current.owner().equals(original.owner())) {
      view.setOwner(original.owner());
    }
    view.setPermissions(original.permissions());
  }
}
