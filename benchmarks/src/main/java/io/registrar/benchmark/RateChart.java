package io.registrar.benchmark;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.OptionalDouble;

/**
 * Draws the write rates of three members beside those of the peers, as far as they were measured.
 */
final class RateChart {
  private static final List<Bar> BARS =
      List.of(
          new Bar("log3", "Registrar", "#1f5fc4"),
          new Bar("aeron", "Aeron Cluster", "#4b525b"),
          new Bar("jraft", "SOFAJRaft", "#7d8590"),
          new Bar("etcd", "etcd, over gRPC", "#b7bec7"));
  private static final int LONGEST_BAR = 500;

  private record Bar(String system, String label, String colour) {}

  private RateChart() {}

  static void write(Map<String, Double> figures, Path file) throws IOException {
    OptionalDouble most =
        figures.entrySet().stream()
            .filter(it -> it.getKey().matches(".*turns\\..*-rate\\d+"))
            .mapToDouble(Map.Entry::getValue)
            .max();
    if (most.isEmpty()) {
      return;
    }
    StringBuilder body = new StringBuilder();
    int y = 4;
    for (String disk : List.of("", "slow-")) {
      for (int callers : List.of(64, 1000)) {
        y += 26;
        String title = disk.isEmpty() ? "Fast" : "Slow";
        body.append(
            svg(
                "<text x='10' y='%d' font-weight='bold'>%s sync, %,d callers: writes a second</text>",
                y, title, callers));
        for (Bar bar : BARS) {
          Double rate = figures.get(disk + "turns." + bar.system + "-rate" + callers);
          if (rate != null) {
            y += 20;
            double width = LONGEST_BAR * rate / most.getAsDouble();
            body.append(svg("<text x='10' y='%d'>%s</text>", y, bar.label));
            body.append(
                svg(
                    "<rect x='130' y='%d' width='%.0f' height='15' fill='%s'/>",
                    y - 12, width, bar.colour));
            body.append(svg("<text x='%.0f' y='%d'>%,.0f</text>", 136 + width, y, rate));
          }
        }
      }
    }
    String frame =
        "<svg xmlns='http://www.w3.org/2000/svg' width='720' height='%d' font-family='sans-serif' font-size='13'>%n<rect width='100%%' height='100%%' fill='white'/>%n%s</svg>";
    Files.writeString(file, svg(frame, y + 16, body));
  }

  private static String svg(String format, Object... values) {
    return String.format(Locale.ROOT, format + "%n", values);
  }
}
