package io.registrar.internal.tools.flag;

import io.registrar.internal.base.message.Causes;
import io.registrar.spi.StorageOption;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;

/** Reads one {@code name=value} per line; {@code --} is optional and {@code #} starts a comment. */
final class FlagsFile {
  private FlagsFile() {}

  static void read(Path file, FlagTexts into) {
    List<FlagLine> lines = lines(file);
    RepeatedFlag.refuse(
        lines,
        name -> into.known.named(name).filter(it -> !into.isSet(it)).map(StorageOption::name));
    for (FlagLine line : lines) {
      String origin = line.origin();
      String text = line.value();
      if (line.name().equals(FlagTexts.FLAGS_FILE.name())) {
        throw new IllegalArgumentException(
            origin + " names another flags file; only one is allowed");
      }
      StorageOption<?> option =
          into.known
              .named(line.name())
              .orElseThrow(
                  () ->
                      new IllegalArgumentException(
                          origin + " has an " + unknown(line, into.known)));
      into.add(option, text, origin);
    }
  }

  /** A key in Base64 that has slipped into a line of its own looks like a name and its =. */
  private static String unknown(FlagLine line, KnownFlags known) {
    return line.name().matches("[a-z_.]+|[A-Z_]+")
        ? known.unknown(line.written())
        : "unknown flag; " + known.advice(line.written());
  }

  private static List<FlagLine> lines(Path file) {
    try {
      return FlagLine.in(file);
    } catch (NoSuchFileException e) {
      throw new IllegalArgumentException("the flags file " + file + " does not exist", e);
    } catch (IOException e) {
      throw new IllegalArgumentException(
          "the flags file " + file + " cannot be read: " + Causes.message(e), e);
    }
  }
}
