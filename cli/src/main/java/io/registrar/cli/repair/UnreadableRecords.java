package io.registrar.cli.repair;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import io.registrar.cli.CannotRunException;
import io.registrar.cli.inspect.Cells;
import io.registrar.cli.member.MasterClient;
import java.io.PrintWriter;
import java.net.URLEncoder;
import java.net.http.HttpRequest.BodyPublishers;
import java.nio.charset.StandardCharsets;

/**
 * Asks a master which records of a kind it cannot read, and has them set aside. These are two
 * requests, because a standby answers the first itself and redirects the second.
 *
 * @param replaces the query's parameter for the digest that the operator has seen; empty if none
 */
record UnreadableRecords(
    MasterClient client, String kind, String replaces, boolean dryRun, PrintWriter out) {
  void setAside() throws CannotRunException, InterruptedException {
    JsonNode found = ask("GET", "/record/unreadable" + query(), "");
    int count = found.path("count").asInt(-1);
    if (count < 0) {
      throw new CannotRunException("nothing was changed: the answer is not a master's", null);
    }
    if (count == 0) {
      out.println(
          "this master has no unreadable record of the kind "
              + kind
              + "; nothing was changed; if another master has, give that one first in --master");
      return;
    }
    JsonNode ids = found.path("ids");
    out.println("unreadable records of the kind " + kind + ": " + count);
    out.println(
        Cells.printable(
            "the first is " + ids.path(0).asText() + ": " + found.path("cause").asText()));
    String next =
        "to set "
            + (ids.size() == count ? "them" : "the first " + ids.size())
            + " aside, "
            + (dryRun ? "leave --dry_run out and " : "")
            + "give --replaces="
            + Cells.printable(found.path("digest").asText());
    if (dryRun) {
      out.println("nothing was changed; " + next);
    } else if (replaces.isEmpty()) {
      throw new CannotRunException("nothing was changed; " + next, null);
    } else {
      move(ids, count);
    }
  }

  private void move(JsonNode ids, int count) throws CannotRunException, InterruptedException {
    String body = JsonNodeFactory.instance.objectNode().set("ids", ids).toString();
    JsonNode done = ask("POST", "/record/set-aside-many" + query() + replaces, body);
    out.println(
        "set aside at version "
            + done.path("version").asLong()
            + ": "
            + done.path("count").asInt());
    if (ids.size() < count) {
      out.println(
          "left, because one commit holds no more: "
              + (count - ids.size())
              + "; begin again with --dry_run");
    }
  }

  private String query() {
    return "?kind=" + URLEncoder.encode(kind, StandardCharsets.UTF_8);
  }

  private JsonNode ask(String method, String path, String body)
      throws CannotRunException, InterruptedException {
    try {
      return client.ask(
          method, path, body.isEmpty() ? BodyPublishers.noBody() : BodyPublishers.ofString(body));
    } catch (CannotRunException e) {
      if (String.valueOf(e.getMessage()).startsWith("no route for ")) {
        throw new CannotRunException(
            "nothing was changed: the master's release sets records aside only one by one; name each ID, or upgrade it: "
                + e.getMessage(),
            e);
      }
      throw e;
    }
  }
}
