package io.registrar.cli.repair;

import io.registrar.cli.CannotRunException;
import io.registrar.internal.base.disk.NamedFiles;
import java.io.IOException;
import java.io.InputStream;
import java.net.http.HttpRequest.BodyPublishers;
import java.nio.file.Files;
import java.nio.file.Path;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** [Internal] {@code registrar put}: creates or replaces one record. */
@Command(
    name = "put",
    sortOptions = false,
    description = "Creates or replaces one record, and sets its old value aside.")
public final class PutVerb extends RepairVerb {
  @Parameters(index = "1", paramLabel = "ID", description = "The record's id.")
  private String id = "";

  /** No master takes a larger request. */
  private static final int MAX_BYTES = 2 * 1024 * 1024;

  @Parameters(
      index = "2",
      paramLabel = "FILE",
      description = "The value, as 'get --to' saves it; - is standard input.")
  private Path file = NamedFiles.STANDARD;

  public PutVerb() {}

  @Override
  String id() {
    return id;
  }

  @Override
  public Integer call() throws CannotRunException, InterruptedException {
    return send("PUT", "/record", "", BodyPublishers.ofByteArray(read()), "is stored");
  }

  private byte[] read() throws CannotRunException {
    boolean standard = file.equals(NamedFiles.STANDARD);
    String name = standard ? "standard input" : file.toString();
    try (InputStream in = standard ? System.in : Files.newInputStream(file)) {
      byte[] value = in.readNBytes(MAX_BYTES + 1);
      if (value.length > MAX_BYTES) {
        throw new CannotRunException(
            "nothing was changed: "
                + name
                + " has more than the "
                + MAX_BYTES
                + " bytes that a master accepts",
            null);
      }
      return value;
    } catch (IOException e) {
      throw new CannotRunException("nothing was changed: " + name + " cannot be read: " + e, e);
    }
  }
}
