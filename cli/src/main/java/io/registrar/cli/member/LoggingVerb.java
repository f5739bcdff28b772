package io.registrar.cli.member;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.registrar.cli.CannotRunException;
import io.registrar.cli.ExitStatus;
import io.registrar.cli.Verb;
import java.net.http.HttpRequest.BodyPublishers;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** [Internal] {@code registrar logging}: shows and changes a running master's log levels. */
@Command(
    name = "logging",
    sortOptions = false,
    description = {
      "Shows the log levels of the master at --master, or changes them until it exits.",
      "Other masters are not affected."
    })
public final class LoggingVerb extends Verb {
  @Mixin private final ConnectionFlags master = new ConnectionFlags();

  @Parameters(
      arity = "0..1",
      paramLabel = "LEVEL",
      description = "error, warn, info or debug; with --logger, also inherited.")
  private @Nullable String level;

  @Option(
      names = "--logger",
      paramLabel = "NAME",
      description =
          "Changes only this logger and its descendants, such as io.registrar.log. Default: all")
  private @Nullable String logger;

  public LoggingVerb() {}

  @Override
  public Integer call() throws CannotRunException, InterruptedException {
    MasterClient client = master.client(commandLine(), "registrar logging");
    JsonNode now;
    if (level == null) {
      now = client.ask("GET", "/logging", BodyPublishers.noBody());
    } else {
      ObjectNode request = JsonNodeFactory.instance.objectNode().put("level", level);
      if (logger != null) {
        request.put("logger", logger);
      }
      now = client.ask("PUT", "/logging", BodyPublishers.ofString(request.toString()));
    }
    out().println(now.path("level").asText());
    now.path("loggers")
        .properties()
        .forEach(each -> out().println(each.getKey() + " " + each.getValue().asText()));
    return ExitStatus.OK.status();
  }
}
