package io.registrar.cli.repair;

import com.fasterxml.jackson.databind.JsonNode;
import io.registrar.cli.CannotRunException;
import io.registrar.cli.ExitStatus;
import io.registrar.cli.Verb;
import io.registrar.cli.inspect.Cells;
import io.registrar.cli.member.ConnectionFlags;
import io.registrar.cli.member.MasterClient;
import io.registrar.record.Digest;
import io.registrar.spi.RecordKey;
import java.io.IOException;
import java.io.PrintWriter;
import java.net.URLEncoder;
import java.net.http.HttpRequest.BodyPublisher;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;

/** A verb that has a master change one record. It never opens the storage. */
abstract class RepairVerb extends Verb {
  /** A master that does not lead must win the election, and read all records twice. */
  private static final Duration ANSWERED_WITHIN = Duration.ofMinutes(3);

  @Parameters(index = "0", paramLabel = "KIND", description = "The record's kind.")
  private String kind = "";

  @Option(
      names = "--replaces",
      paramLabel = "DIGEST",
      description =
          "The present value, as 'get --to' and --dry_run name it. Without this, the record must not exist.")
  private @Nullable String replaces;

  @Option(names = "--dry_run", description = "Shows the difference, and changes nothing.")
  private boolean dryRun;

  @Mixin private final ConnectionFlags master = new ConnectionFlags();

  /** Each verb declares the id, because one of them can do without it. */
  abstract @Nullable String id();

  /**
   * Sends the request, and prints its outcome.
   *
   * @param more further parameters, as {@link #digest} writes them
   * @param done what has then happened to the record, such as {@code is deleted}
   */
  final int send(String method, String path, String more, BodyPublisher body, String done)
      throws CannotRunException, InterruptedException {
    RecordKey key = key();
    String query =
        "?kind="
            + kind
            + "&id="
            + URLEncoder.encode(key.id(), StandardCharsets.UTF_8)
            + digest("replaces", replaces)
            + more
            + (dryRun ? "&dry_run=true" : "");
    MasterClient client = master.client(commandLine(), "registrar get", ANSWERED_WITHIN);
    try {
      JsonNode answer = client.ask(method, path + query, body);
      print(key, answer, done);
      if (answer.has("warning")) {
        err().println("warning: " + Cells.printable(answer.get("warning").asText()));
      }
    } catch (IOException e) {
      throw new CannotRunException("the answer is not a master's; check with 'registrar get'", e);
    }
    return ExitStatus.OK.status();
  }

  /** The parameter for an option that names a digest; empty if that was not given. */
  final String digest(String name, @Nullable String given) {
    try {
      return given == null ? "" : "&" + name + "=" + Digest.parse(given.strip());
    } catch (IllegalArgumentException e) {
      throw new ParameterException(commandLine(), "--" + name + ": " + e.getMessage(), e);
    }
  }

  /** The request for all unreadable records of the kind, which takes no id. */
  final UnreadableRecords unreadableOfKind() throws CannotRunException {
    if (id() != null) {
      throw misused("give an ID or --unreadable, not both");
    }
    String expected = digest("replaces", replaces);
    return new UnreadableRecords(
        master.client(commandLine(), "registrar list", ANSWERED_WITHIN),
        kind,
        expected,
        dryRun,
        out());
  }

  private RecordKey key() {
    String id = id();
    if (id == null) {
      throw misused("Missing required parameter: 'ID'");
    }
    try {
      return new RecordKey(kind, id);
    } catch (IllegalArgumentException e) {
      throw new ParameterException(commandLine(), String.valueOf(e.getMessage()), e);
    }
  }

  private void print(RecordKey key, JsonNode answer, String done) throws IOException {
    PrintWriter out = out();
    if (!answer.has("changes")) {
      throw new IOException("it does not say whether the record changes");
    }
    if (!answer.get("changes").asBoolean()) {
      out.println(key + " is so already; nothing was changed");
      return;
    }
    String before = answer.at("/before/digest").asText();
    if (dryRun) {
      ValueDifference.lines(
              answer.at("/before/base64").binaryValue(), answer.at("/after/base64").binaryValue())
          .forEach(out::println);
      out.println(
          "nothing was changed; to change it, leave --dry_run out"
              + (before.isEmpty() ? "" : " and give --replaces=" + before));
      return;
    }
    out.println(key + " " + done + " at version " + answer.path("version").asLong());
    if (answer.has("keptAs")) {
      String after = answer.at("/after/digest").asText();
      out.println(
          "'registrar take-back' restores the old value with --digest="
              + before
              + (after.isEmpty() ? "" : " --replaces=" + after));
    }
  }
}
