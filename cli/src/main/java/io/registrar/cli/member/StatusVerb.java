package io.registrar.cli.member;

import io.registrar.cli.CannotRunException;
import io.registrar.cli.ExitStatus;
import io.registrar.cli.HelpFlag;
import io.registrar.cli.OutputForm;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** [Internal] {@code registrar status}: an overview of a whole cluster, from any of its masters. */
@Command(
    name = "status",
    sortOptions = false,
    description = {
      "Shows the state of a cluster: masters, leader, members, storage, backups,"
          + " certificates, disks and clocks.",
      "Queries the given masters and all they know of. Exits with status 4 if it finds problems,"
          + " and lists them below the tables; two leaders or two registries, above them."
    })
public final class StatusVerb implements Callable<Integer> {
  private static final Duration RESPONSE_TIMEOUT = Duration.ofSeconds(15);

  @Spec private CommandSpec spec = CommandSpec.create();
  @Mixin private final ConnectionFlags master = new ConnectionFlags();

  @Option(
      names = "--output",
      paramLabel = "FORM",
      defaultValue = "table",
      description = "table, or json (a single object). Default: ${DEFAULT-VALUE}")
  private OutputForm form = OutputForm.TABLE;

  @Mixin private final HelpFlag help = new HelpFlag();

  public StatusVerb() {}

  @Override
  public Integer call() throws CannotRunException, InterruptedException {
    MasterClient client = master.client(spec.commandLine(), "registrar status", RESPONSE_TIMEOUT);
    Cluster cluster = new ClusterProbe(client).look(master.given());
    if (cluster.masters().stream().noneMatch(MasterReport::responded)) {
      throw new CannotRunException(cluster.masters().get(0).failure(), null);
    }
    List<String> found = ClusterCheck.of(cluster);
    ClusterReport report = new ClusterReport(cluster, found);
    if (form == OutputForm.JSON) {
      spec.commandLine().getOut().println(report.json());
    } else {
      report.print(spec.commandLine().getOut());
    }
    return found.isEmpty() ? ExitStatus.OK.status() : ExitStatus.NOT_KEPT.status();
  }
}
