package io.registrar.cli.repair;

import io.registrar.cli.CannotRunException;
import java.net.http.HttpRequest.BodyPublishers;
import picocli.CommandLine.Command;

/** [Internal] {@code registrar set-aside}: takes one record out of the masters' way. */
@Command(
    name = "set-aside",
    sortOptions = false,
    description = {
      "Moves one record to a kind that no master decodes.",
      "If no master can lead because of it, give one of them as --master."
    })
public final class SetAsideVerb extends RepairVerb {
  public SetAsideVerb() {}

  @Override
  public Integer call() throws CannotRunException, InterruptedException {
    return send("POST", "/record/set-aside", "", BodyPublishers.noBody(), "is set aside");
  }
}
