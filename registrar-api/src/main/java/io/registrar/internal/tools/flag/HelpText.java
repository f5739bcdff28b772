package io.registrar.internal.tools.flag;

import io.registrar.spi.StorageOption;
import io.registrar.spi.StorageProvider;
import java.util.List;

/** What {@code --help} shows: a program's flags, then each storage with its own. */
public final class HelpText {
  private static final int WIDTH = 96;
  private static final String INDENT = "      ";

  private final StringBuilder text = new StringBuilder();

  /** Begins with these words, and lists these flags. */
  public HelpText(String usage, List<StorageOption<?>> flags) {
    paragraph("", usage);
    paragraph(
        "",
        "Flags are read from the command line, the environment (--work_dir as"
            + " REGISTRAR_WORK_DIR) and a flags file, in that order of precedence. Names may"
            + " use _ or -. Durations are written as 500ms, 20secs, 10mins or 2weeks.\n");
    flags.forEach(this::option);
    entry("--help", "Show this text.");
  }

  public HelpText entry(String flag, String description) {
    paragraph("  ", flag);
    paragraph(INDENT, description);
    return this;
  }

  /** Ends the text with these storages and their flags. */
  public String withStorages(String heading, List<StorageProvider> storages) {
    text.append("\n" + heading + ":\n");
    for (StorageProvider provider : storages) {
      text.append('\n');
      entry("--registry=" + provider.name(), provider.description());
      provider.options().forEach(this::option);
    }
    return text.toString();
  }

  private void option(StorageOption<?> option) {
    entry(
        option + "=" + option.placeholder(),
        option.description()
            + option.defaultText().map(value -> " Default: " + value + ".").orElse(""));
  }

  private void paragraph(String indent, String words) {
    for (String line : words.split("\n", -1)) {
      StringBuilder current = new StringBuilder(indent);
      for (String word : line.split(" ")) {
        if (current.length() + word.length() > WIDTH && current.length() > indent.length()) {
          text.append(current.toString().stripTrailing()).append('\n');
          current = new StringBuilder(indent);
        }
        current.append(word).append(' ');
      }
      text.append(current.toString().stripTrailing()).append('\n');
    }
  }
}
