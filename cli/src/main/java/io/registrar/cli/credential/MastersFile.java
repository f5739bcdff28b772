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
  private static final Set<PosixFilePermission> OWNER_ALONE =
      PosixFilePermissions.fromString("rw-------");

  /** What to do with a name's existing lines. */
  enum Before {
    KEPT,
    TAKEN_AWAY
  }

  /**
   * Adds lines at the end.
   *
   * @param lines keyed by login name
   */
  void add(Map<String, String> lines, Before before) throws IOException {
    Path real = Files.exists(path) ? path.toRealPath() : path.toAbsolutePath();
    List<String> all = new ArrayList<>();
    boolean exists = Files.exists(real);
    if (exists) {
      for (String line : SavedText.lines(real)) {
        String name = line.strip().split("\\s+", 2)[0];
        if (before == Before.KEPT || !lines.containsKey(name)) {
          all.add(line);
        }
      }
    }
    all.addAll(lines.values());
    Path next = real.resolveSibling(real.getFileName() + ".new");
    Files.deleteIfExists(next);
    Files.createFile(next, PosixFilePermissions.asFileAttribute(OWNER_ALONE));
    Files.write(next, all);
    if (exists) {
      belongAs(real, next);
    }
    Files.move(next, real, StandardCopyOption.ATOMIC_MOVE);
  }

  /** Copies owner, group and permissions, because masters may run as a different user. */
  private static void belongAs(Path file, Path next) throws IOException {
    PosixFileAttributes was = Files.readAttributes(file, PosixFileAttributes.class);
    PosixFileAttributeView view = Files.getFileAttributeView(next, PosixFileAttributeView.class);
    PosixFileAttributes is = view.readAttributes();
    if (!is.group().equals(was.group())) {
      view.setGroup(was.group());
    }
    if (!is.owner().equals(was.owner())) {
      view.setOwner(was.owner());
    }
    view.setPermissions(was.permissions());
  }
}
