package io.registrar.cli.log;

import io.registrar.cli.CannotRunException;
import io.registrar.cli.ExitStatus;
import io.registrar.cli.FileOwnership;
import io.registrar.cli.Verb;
import io.registrar.disk.DurableNames;
import io.registrar.internal.base.message.Causes;
import io.registrar.internal.base.path.OddPaths;
import io.registrar.log.internal.LogFactory;
import io.registrar.log.internal.port.LogPaths;
import io.registrar.spi.RegistryName;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** [Internal] {@code registrar log init}: lets a member found a new log. */
@Command(
    name = "init",
    sortOptions = false,
    description = {
      "Lets a new cluster on several hosts create its log.",
      "Run it once, at the member with the lowest id, while its master is stopped. If the cluster"
          + " has had records, mount the members' volumes instead."
    })
public final class InitVerb extends Verb {
  @Option(
      names = "--work_dir",
      required = true,
      paramLabel = "PATH",
      description = "That master's work directory.")
  private Path work = Path.of("");

  @Option(
      names = "--registry_name",
      paramLabel = "NAME",
      description = "The masters' name for the registry. Default: ${DEFAULT-VALUE}")
  private String name = RegistryName.DEFAULT.text();

  @Override
  public Integer call() throws CannotRunException {
    try (FileOwnership owner = FileOwnership.preserve(List.of(work))) {
      LogPaths paths = LogPaths.in(work, new RegistryName(name).text());
      OddPaths.check(work, "--work_dir");
      DurableNames.make(work);
      markIfEmpty();
      LogFactory.permitFounding(paths);
    } catch (IOException | IllegalArgumentException e) {
      throw new CannotRunException(Causes.message(e), e);
    }
    out().printf("This member may now create the log of the registry '%s'.%n", name);
    out().println("Start all masters; the log is created once they have met.");
    out()
        .println(
            "They keep waiting if this member's id is not the lowest, or if it has log_auto_initialize=false.");
    return ExitStatus.OK.status();
  }

  /** The reference master refuses a directory that has files, but not its lock file. */
  private void markIfEmpty() throws IOException {
    try (Stream<Path> entries = Files.list(work)) {
      if (entries.allMatch(entry -> entry.endsWith("lost+found"))) {
        Files.createFile(work.resolve("master.lock"));
      }
    }
  }
}
