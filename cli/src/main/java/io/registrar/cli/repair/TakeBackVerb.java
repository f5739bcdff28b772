package io.registrar.cli.repair;

import io.registrar.cli.CannotRunException;
import java.net.http.HttpRequest.BodyPublishers;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** [Internal] {@code registrar take-back}: undoes a repair. */
@Command(
    name = "take-back",
    sortOptions = false,
    description = "Restores a value that was replaced, deleted or set aside.")
public final class TakeBackVerb extends RepairVerb {
  @Parameters(index = "1", paramLabel = "ID", description = "The record's id.")
  private String id = "";

  @Option(
      names = "--digest",
      paramLabel = "DIGEST",
      description = "Which value, if several are set aside.")
  private @Nullable String which;

  public TakeBackVerb() {}

  @Override
  String id() {
    return id;
  }

  @Override
  public Integer call() throws CannotRunException, InterruptedException {
    return send(
        "POST",
        "/record/take-back",
        digest("digest", which),
        BodyPublishers.noBody(),
        "is taken back");
  }
}
