package io.registrar.cli.member;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.PrintWriter;
import java.util.Locale;

/** Prints one table row per member, omitting values that the master does not report. */
final class MemberTable {
  private static final String LINE = "%-6s %-12s %-24s %-10s %-8s %-10s %-8s %s";

  private MemberTable() {}

  static void print(PrintWriter out, JsonNode members) {
    line(out, "ID", "ROLE", "ADDRESS", "POSITION", "LAG", "LAST SEEN", "STATE", "MASTER");
    for (JsonNode member : members) {
      line(
          out,
          member.path("id").asText(),
          member.path("role").asText(),
          member.path("address").asText("-"),
          member.path("position").asText("-"),
          member.path("lag").asText(""),
          heard(member),
          member.path("state").asText(""),
          member.path("master").asText(""));
    }
  }

  private static String heard(JsonNode member) {
    if (!member.has("state")) {
      return "";
    }
    return member.has("lastHeardMillis")
        ? String.format(Locale.ROOT, "%.1fs ago", member.get("lastHeardMillis").asLong() / 1000.0)
        : "never";
  }

  private static void line(PrintWriter out, Object... cells) {
    out.println(String.format(Locale.ROOT, LINE, cells).stripTrailing());
  }
}
