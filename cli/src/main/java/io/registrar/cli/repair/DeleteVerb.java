package io.registrar.cli.repair;

import io.registrar.cli.CannotRunException;
import java.net.http.HttpRequest.BodyPublishers;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** [Internal] {@code registrar delete}: removes one record. */
@Command(
    name = "delete",
    sortOptions = false,
    description = {
      "Deletes one record, and sets its value aside.",
      "Deleting a record of the kind registrar-set-aside is final."
    })
public final class DeleteVerb extends RepairVerb {
  @Parameters(index = "1", paramLabel = "ID", description = "The record's id.")
  private String id = "";

  public DeleteVerb() {}

  @Override
  String id() {
    return id;
  }

  @Override
  public Integer call() throws CannotRunException, InterruptedException {
    return send("DELETE", "/record", "", BodyPublishers.noBody(), "is deleted");
  }
}
