package io.registrar.example.master.flag;

import io.registrar.disk.SavedText;
import java.io.File;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads one {@code name=value} per line; {@code --} is optional and {@code #} starts a comment. */
final class FlagsFile {
  private static final Pattern QUOTED = Pattern.compile("([\"'])(.*)\\1");

  private FlagsFile() {}

  static void read(Path file, FlagTexts into) throws UsageException {
    List<String> lines = lines(file);
    for (int i = 0; i < lines.size(); i++) {
      String line = lines.get(i).strip();
      if (!line.isEmpty() && !line.startsWith("#")) {
        readLine(line, "line " + (i + 1) + " of " + file, into);
      }
    }
  }

  private static void readLine(String line, String origin, FlagTexts into) throws UsageException {
    int equals = line.indexOf('=');
    String written = equals < 0 ? line : line.substring(0, equals).strip();
    String name = (written.startsWith("--") ? written.substring(2) : written).replace('-', '_');
    if (equals < 0) {
      throw new UsageException(
          origin + " is not a flag: write name=value; got '" + line + "'", null);
    }
    if (name.equals(MasterFlags.FLAGS_FILE.name())) {
      throw new UsageException(origin + " names another flags file; only one is allowed", null);
    }
    if (!into.knows(name)) {
      throw new UsageException(
          origin + " has an unknown flag '" + written + "'; --help lists the flags", null);
    }
    String text = line.substring(equals + 1).strip();
    boolean literal = new File(text).exists(); // earlier releases took such paths literally
    Matcher quoted = QUOTED.matcher(text);
    if (quoted.matches() && !literal) {
      text = quoted.group(2);
    } else if (text.matches(".*\\s#.*") && !literal) {
      throw new UsageException(
          origin + " has a # after its value; comments must be on lines of their own", null);
    }
    into.add(name, text, origin);
  }

  private static List<String> lines(Path file) throws UsageException {
    try {
      return SavedText.lines(file);
    } catch (NoSuchFileException e) {
      throw new UsageException("the flags file " + file + " does not exist", e);
    } catch (IOException e) {
      throw new UsageException("the flags file " + file + " cannot be read: " + e.getMessage(), e);
    }
  }
}
