package io.registrar.benchmark;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A Markdown table with placeholders: {@code {scenario.figure}}, or {@code {a.x/b.y}} for a ratio.
 * The first cell of a row is the name by which it is selected.
 */
record ResultTable(List<String> lines) {
  /** The prefix of figures that come from the command line and not from a scenario. */
  static final String OPTIONS = "options";

  private static final int HEADER_LINES = 2;
  private static final Pattern PLACEHOLDER = Pattern.compile("\\{([^}/]+)(?:/([^}]+))?}");
  private static final Pattern SCENARIO = Pattern.compile("[{/]([a-z0-9-]+)\\.");

  static ResultTable load() throws IOException {
    try (InputStream template = ResultTable.class.getResourceAsStream("table.md")) {
      return new ResultTable(new String(template.readAllBytes(), UTF_8).lines().toList());
    }
  }

  List<String> rowNames() {
    return rows().map(ResultTable::name).distinct().toList();
  }

  /** The scenarios to run for these names of rows or scenarios; all if there are no names. */
  List<String> scenarios(List<String> names) {
    return rows().flatMap(row -> selected(row, names)).distinct().toList();
  }

  String render(List<String> names, Map<String, Double> figures) {
    Stream<String> body =
        rows()
            .filter(row -> selected(row, names).findAny().isPresent())
            .map(row -> PLACEHOLDER.matcher(row).replaceAll(match -> format(match, figures)));
    return Stream.concat(lines.stream().limit(HEADER_LINES), body)
        .collect(Collectors.joining("\n"));
  }

  private Stream<String> rows() {
    return lines.stream().skip(HEADER_LINES);
  }

  private static String name(String row) {
    return row.substring(1, row.indexOf('|', 1)).strip();
  }

  private static Stream<String> selected(String row, List<String> names) {
    return SCENARIO
        .matcher(row)
        .results()
        .map(match -> match.group(1))
        .filter(scenario -> !scenario.equals(OPTIONS))
        .filter(
            scenario -> names.isEmpty() || names.contains(name(row)) || names.contains(scenario));
  }

  private static String format(MatchResult placeholder, Map<String, Double> figures) {
    double value = figures.getOrDefault(placeholder.group(1), Double.NaN);
    if (placeholder.group(2) != null) {
      value /= figures.getOrDefault(placeholder.group(2), Double.NaN);
    }
    if (!Double.isFinite(value)) {
      return "n/a";
    }
    boolean whole = value >= 100 || value == Math.rint(value);
    return String.format(Locale.ROOT, whole ? "%,.0f" : value >= 10 ? "%.1f" : "%.2f", value);
  }
}
