package io.registrar.server.master.flag;

import io.registrar.server.master.ExitCode;
import io.registrar.spi.StorageCatalog;
import io.registrar.spi.StorageOption;
import io.registrar.spi.StorageProvider;

/** What {@code --help} shows: the master's flags, then each storage with its own. */
final class HelpText {
  private static final int WIDTH = 96;
  private static final String INDENT = "      ";

  private final StringBuilder text = new StringBuilder();

  private HelpText() {}

  static String of(StorageCatalog catalog) {
    HelpText help = new HelpText();
    help.paragraph(
        "",
        "Usage: reference-master [--registry=NAME] [--work_dir=PATH] [FLAG=VALUE]...\n\n"
            + "A small cluster master: agents register over HTTP, and their records survive"
            + " crashes.\n");
    help.paragraph(
        "",
        "Flags are read from the command line, the environment (--work_dir as"
            + " REGISTRAR_WORK_DIR) and a flags file, in that order of precedence. Names may"
            + " use _ or -. Durations are written as 500ms, 20secs, 10mins or 2weeks.\n");
    MasterFlags.OPTIONS.forEach(help::option);
    help.paragraph("  ", "--help");
    help.paragraph(INDENT, "Show this text.");
    help.paragraph("  ", "--version");
    help.paragraph(INDENT, "Show the version.");
    help.text.append("\nStorages on the class path:\n");
    for (StorageProvider provider : catalog.providers()) {
      help.text.append('\n');
      help.paragraph("  ", "--registry=" + provider.name());
      help.paragraph(INDENT, provider.description());
      provider.options().forEach(help::option);
    }
    help.text.append("\nExit status:\n");
    for (ExitCode code : ExitCode.values()) {
      help.text.append("  ").append(code.status()).append("  ").append(code.meaning()).append('\n');
    }
    return help.text.toString();
  }

  private void option(StorageOption<?> option) {
    paragraph("  ", option + "=" + option.placeholder());
    paragraph(
        INDENT,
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
