package io.registrar.cli.inspect;

import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/**
 * Prints rows in columns. The first rows fix the columns and their widths, so memory use is
 * bounded.
 */
final class Table {
  static final int LAYOUT_ROWS = 200;
  private static final int MAX_WIDTH = 60;

  private final PrintWriter out;
  private final List<Map<String, String>> first = new ArrayList<>();
  private final Map<String, Integer> widths = new LinkedHashMap<>();
  private boolean layoutFixed;

  Table(PrintWriter out) {
    this.out = out;
  }

  void add(Map<String, String> row) {
    if (layoutFixed) {
      print(row);
      return;
    }
    first.add(row);
    if (first.size() == LAYOUT_ROWS) {
      fixLayout();
    }
  }

  /** Prints any buffered rows. */
  void finish() {
    if (!layoutFixed && !first.isEmpty()) {
      fixLayout();
    }
    out.flush();
  }

  private void fixLayout() {
    layoutFixed = true;
    for (Map<String, String> row : first) {
      row.forEach(
          (name, text) ->
              widths.merge(
                  name, Math.min(MAX_WIDTH, Math.max(name.length(), text.length())), Math::max));
    }
    Map<String, String> names = new LinkedHashMap<>();
    widths.keySet().forEach(name -> names.put(name, name.toUpperCase(Locale.ROOT)));
    print(names);
    first.forEach(this::print);
    first.clear();
  }

  private void print(Map<String, String> row) {
    StringBuilder line = new StringBuilder();
    widths.forEach(
        (name, width) -> {
          String cell = row.getOrDefault(name, "-");
          line.append(cell).append(" ".repeat(Math.max(0, width - cell.length()) + 2));
        });
    out.print(line.toString().stripTrailing() + System.lineSeparator()); // println would flush
  }
}
