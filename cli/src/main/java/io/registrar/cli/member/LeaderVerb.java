package io.registrar.cli.member;

import com.fasterxml.jackson.databind.JsonNode;
import io.registrar.cli.CannotRunException;
import io.registrar.cli.ExitStatus;
import java.net.URLEncoder;
import java.net.http.HttpRequest.BodyPublishers;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** [Internal] {@code registrar leader}: transfers leadership to another master. */
@Command(
    name = "leader",
    sortOptions = false,
    synopsisSubcommandLabel = "transfer",
    description = "Transfers leadership to another master, for example before maintenance.")
public final class LeaderVerb extends MasterVerb {
  private static final long POLL_MILLIS = 200;

  public LeaderVerb() {
    super("transfer", "registrar status");
  }

  @Command(
      name = "transfer",
      description = {
        "Makes the leader finish its pending requests, hand over and become a standby.",
        "Waits until another master leads."
      })
  int transfer(
      @Parameters(
              arity = "0..1",
              paramLabel = "TO",
              description = {
                "The new leader's address or, with a replicated log, its member id.",
                "Default: whichever master wins the election."
              })
          @Nullable String to,
      @Option(
              names = "--seconds",
              paramLabel = "N",
              defaultValue = "60",
              description = "How long to wait. Default: ${DEFAULT-VALUE}")
          int seconds)
      throws CannotRunException, InterruptedException {
    checkSeconds("transfer", seconds);
    String query =
        Optional.ofNullable(to)
            .map(named -> "?to=" + URLEncoder.encode(named, StandardCharsets.UTF_8))
            .orElse("");
    JsonNode handed = client().ask("POST", "/leader/transfer" + query, BodyPublishers.noBody());
    String from = handed.path("from").asText();
    long end = System.nanoTime() + Duration.ofSeconds(seconds).toNanos();
    Optional<String> next = next(from);
    while (next.isEmpty() && System.nanoTime() < end) {
      TimeUnit.MILLISECONDS.sleep(POLL_MILLIS);
      next = next(from);
    }
    if (next.isEmpty()) {
      throw new CannotRunException(
          "the master at "
              + from
              + " stepped down, but no other master took over within "
              + seconds
              + " seconds; it may lead again. Check with 'registrar status'",
          null);
    }
    out().println(next.get() + " is now the leader");
    String requested = handed.path("to").asText(next.get());
    if (!requested.equals(next.get())) {
      err().println("it was elected instead of " + requested + ", the requested successor");
      return ExitStatus.NOT_KEPT.status();
    }
    return ExitStatus.OK.status();
  }

  /** The leader's address, if it differs from the previous one. */
  private Optional<String> next(String before) throws CannotRunException, InterruptedException {
    JsonNode status = client().ask("GET", "/status", BodyPublishers.noBody());
    return Optional.of(status.path("leader").asText())
        .filter(address -> !address.isEmpty() && !address.equals(before));
  }
}
