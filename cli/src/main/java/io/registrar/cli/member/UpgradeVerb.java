package io.registrar.cli.member;

import com.fasterxml.jackson.databind.JsonNode;
import io.registrar.cli.CannotRunException;
import io.registrar.cli.ExitStatus;
import java.net.http.HttpRequest.BodyPublishers;
import java.time.Duration;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/**
 * [Internal] {@code registrar upgrade}: shows a registry's feature level, and finishes an upgrade.
 */
@Command(
    name = "upgrade",
    sortOptions = false,
    synopsisSubcommandLabel = "status|finish",
    description = {
      "Shows and finishes the upgrade of a registry whose masters run a new release.",
      "Until it is finished, masters of the previous release can still join and lead."
    })
public final class UpgradeVerb extends MasterVerb {
  private static final Duration RESPONSE_MARGIN = Duration.ofSeconds(60);

  public UpgradeVerb() {
    super("status or finish", "registrar upgrade status");
  }

  @Command(name = "status", description = "Shows whether there is an upgrade to finish.")
  int status() throws CannotRunException, InterruptedException {
    show(client().ask("GET", "/upgrade", BodyPublishers.noBody()));
    return ExitStatus.OK.status();
  }

  @Command(
      name = "finish",
      description = {
        "Declares that no master of an older release is running or will run again.",
        "The storage switches to the newest formats, which older releases refuse."
      })
  int finish(
      @Option(
              names = "--seconds",
              paramLabel = "N",
              defaultValue = "120",
              description = "How long to wait for the storage. Default: ${DEFAULT-VALUE}")
          int seconds)
      throws CannotRunException, InterruptedException {
    checkSeconds("finish", seconds);
    JsonNode answer =
        client(RESPONSE_MARGIN.plusSeconds(seconds))
            .ask("POST", "/upgrade?seconds=" + seconds, BodyPublishers.noBody());
    show(answer);
    return answer.path("finished").asBoolean()
        ? ExitStatus.OK.status()
        : ExitStatus.NOT_KEPT.status();
  }

  private void show(JsonNode answer) {
    String level = "the registry is at feature level " + answer.path("level").asInt();
    if (answer.path("finished").asBoolean()) {
      out().println(level + "; there is nothing to finish");
      return;
    }
    out().println(level + "; the leader supports level " + answer.path("newest").asInt());
    answer.path("olderMembers").forEach(member -> out().println(member.asText()));
    if (answer.has("waitsFor")) {
      out().println("the storage is not ready: " + answer.path("waitsFor").asText());
    }
    out().println("once no master runs an older release, run: registrar upgrade finish");
  }
}
