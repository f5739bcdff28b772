package io.registrar.cli.look;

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
  private static final int DECIDING = 200;
  private static final int WIDEST = 60;

  private final PrintWriter out;
  private final List<Map<String, String>> first = new ArrayList<>();
  private final Map<String, Integer> widths = new LinkedHashMap<>();
  private boolean decided;

  Table(PrintWriter out) {
    this.out = out;
  }

  void add(Map<String, String> row) {
    if (decided) {
      print(row);
      return;
    }
    first.add(row);
    if (first.size() == DECIDING) {
      decide();
    }
  }

  /** Prints any buffered rows. */
  void finish() {
    if (!decided && !first.isEmpty()) {
      decide();
    }
  }

  private void decide() {
    decided = true;
    for (Map<String, String> row : first) {
      row.forEach(
          (name, text) ->
              widths.merge(
                  name, Math.min(WIDEST, Math.max(name.length(), text.length())), Math::max));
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
        (name, width) ->
            line.append(
                String.format(Locale.ROOT, "%-" + width + "s  ", row.getOrDefault(name, "-"))));
    out.println(line.toString().stripTrailing());
  }
}
