package io.registrar.cli.repair;

import io.registrar.cli.CannotRunException;
import io.registrar.cli.ExitStatus;
import java.net.http.HttpRequest.BodyPublishers;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** [Internal] {@code registrar set-aside}: takes records out of the masters' way. */
@Command(
    name = "set-aside",
    sortOptions = false,
    description = {
      "Moves one record, or all unreadable ones of a kind, to a kind that no master decodes.",
      "If no master can lead because of it, give one of them as --master."
    })
public final class SetAsideVerb extends RepairVerb {
  @Parameters(index = "1", arity = "0..1", paramLabel = "ID", description = "The record's id.")
  private @Nullable String id;

  @Option(
      names = "--unreadable",
      description =
          "In place of ID: all records of the kind that the first --master cannot read, or has no type for. --dry_run shows their number and digest.")
  private boolean unreadable;

  public SetAsideVerb() {}

  @Override
  @Nullable String id() {
    return id;
  }

  @Override
  public Integer call() throws CannotRunException, InterruptedException {
    if (unreadable) {
      unreadableOfKind().setAside();
      return ExitStatus.OK.status();
    }
    return send("POST", "/record/set-aside", "", BodyPublishers.noBody(), "is set aside");
  }
}
