package io.registrar.cli.log;

import io.registrar.cli.CannotRunException;
import io.registrar.cli.ExitStatus;
import io.registrar.cli.VerbGroup;
import io.registrar.internal.base.message.Causes;
import io.registrar.log.internal.LogFactory;
import io.registrar.log.internal.port.OfflineLog;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.atomic.AtomicLong;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/**
 * [Internal] {@code registrar log}: inspects a replicated log member's files. Only {@link InitVerb}
 * and {@link RecoverVerb} write.
 */
@Command(
    name = "log",
    sortOptions = false,
    synopsisSubcommandLabel = "init|status|read|verify|recover",
    subcommands = {InitVerb.class, RecoverVerb.class},
    description = {
      "Inspects one member's log while its master is stopped; only 'init' and 'recover' write.",
      "DIR is the log's directory: WORK_DIR/replicated_log/registry.log"
    })
public final class LogVerb extends VerbGroup {
  public LogVerb() {
    super("init, status, read, verify or recover");
  }

  @Command(name = "status", description = "Summarizes the log, even if it is damaged.")
  int status(@Parameters(paramLabel = "DIR", description = "The log's directory.") Path directory)
      throws CannotRunException {
    OfflineLog.Summary status = summary(directory);
    status.fields().forEach(this::line);
    return damage(status.damage());
  }

  @Command(name = "read", description = "Prints every readable record in order, one per line.")
  int read(
      @Parameters(paramLabel = "DIR", description = "The log's directory.") Path directory,
      @Option(
              names = "--from",
              paramLabel = "N",
              defaultValue = "0",
              description = "The number of the first record to print. Default: ${DEFAULT-VALUE}")
          long from)
      throws CannotRunException {
    AtomicLong damaged = new AtomicLong();
    try {
      LogFactory.offline(directory)
          .dump(
              from,
              out()::println,
              place -> {
                damaged.incrementAndGet();
                out().println("DAMAGED " + place);
              });
    } catch (IOException e) {
      throw new CannotRunException(Causes.message(e), e);
    }
    return damaged.get() == 0 ? ExitStatus.OK.status() : ExitStatus.NOT_KEPT.status();
  }

  @Command(name = "verify", description = "Reads the whole log and reports each damaged location.")
  int verify(@Parameters(paramLabel = "DIR", description = "The log's directory.") Path directory)
      throws CannotRunException {
    OfflineLog.Summary status = summary(directory);
    if (status.damage().isEmpty()) {
      out().println(status.records() + " records in " + status.files() + " files, none damaged");
    }
    return damage(status.damage());
  }

  private int damage(List<String> places) {
    places.forEach(place -> out().println("DAMAGED " + place));
    if (places.isEmpty()) {
      return ExitStatus.OK.status();
    }
    out()
        .println(
            "If there are other members, this one moves the log aside at its next start and recovers"
                + " from them. Keep a copy of the directory.");
    return ExitStatus.NOT_KEPT.status();
  }

  private static OfflineLog.Summary summary(Path directory) throws CannotRunException {
    try {
      return LogFactory.offline(directory).summary();
    } catch (IOException e) {
      throw new CannotRunException(Causes.message(e), e);
    }
  }

  private void line(String name, Object value) {
    out().printf(Locale.ROOT, "%-12s %s%n", name, value);
  }
}
