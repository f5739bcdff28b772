package io.registrar.internal.base.path;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.Optional;

/**
 * A directory that Java uses in place of the current one, or of one above it. Java decodes the
 * current directory's name by the locale, and resolves relative paths against the result. Under
 * {@code LC_ALL=C}, {@code data} in {@code Büro} therefore means {@code B??ro/data}.
 *
 * @param top the absolute path up to the first name that Java has changed
 */
record GarbledDirectory(Path top) {
  /** What a decoder leaves of a byte that it cannot read. A real {@code ?} stays as it is. */
  private static final char UNREADABLE = 0xFFFD;

  /** Empty if Java has read the current directory's name correctly. */
  static Optional<GarbledDirectory> ofThisProcess() {
    String decoded = System.getProperty("user.dir", "");
    int damage = decoded.indexOf(UNREADABLE);
    if (damage < 0 || isReallyNamed(decoded)) {
      return Optional.empty();
    }
    long depth = decoded.chars().limit(damage).filter(c -> c == '/').count();
    Path top = Path.of("").toAbsolutePath();
    while (top.getNameCount() > depth && top.getParent() != null) {
      top = top.getParent();
    }
    return Optional.of(new GarbledDirectory(top.normalize()));
  }

  /** In UTF-8 the mark is also a legal character, so only the system can tell the two apart. */
  private static boolean isReallyNamed(String decoded) {
    try {
      Path named = Path.of(decoded);
      Path real = Files.readSymbolicLink(Path.of("/proc/self/cwd"));
      // Paths compare their bytes. If even the texts differ, -Duser.dir has chosen the directory.
      return real.equals(named) || !real.toString().equals(decoded);
    } catch (InvalidPathException e) {
      return false; // the encoding lacks the mark, so no name has it
    } catch (IOException e) {
      return true; // not Linux; a suspicion is no reason to refuse
    }
  }

  /** An absolute path counts too, since a caller may have made it from a relative one. */
  boolean contains(Path path) {
    return path.toAbsolutePath().normalize().startsWith(top);
  }
}
