package io.registrar.cli.member;

import io.registrar.cli.CannotRunException;
import io.registrar.cli.ExitStatus;
import io.registrar.cli.OutputForm;
import io.registrar.cli.Verb;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** [Internal] {@code registrar status}: an overview of a whole cluster, from any of its masters. */
@Command(
    name = "status",
    sortOptions = false,
    description = {
      "Shows the state of a cluster: masters, leader, members, storage, backups,"
          + " certificates, disks and clocks.",
      "Queries the given masters and all they know of. Exits with status 4 if it finds problems,"
          + " and lists them below the tables; two leaders or two registries, above them.",
      "With --expect it is the gate of a rollout: run it before and after each restart."
    })
public final class StatusVerb extends Verb {
  private static final Duration RESPONSE_TIMEOUT = Duration.ofSeconds(15);
  private static final long POLL_MILLIS = 1000;

  @Mixin private final ConnectionFlags master = new ConnectionFlags();

  @Option(
      names = "--expect",
      paramLabel = "N",
      description =
          "Succeeds only if one master leads, at least N are in order, and none says that it is"
              + " not. Other problems are listed, but leave the exit status alone.")
  private @Nullable Integer expected;

  @Option(
      names = "--seconds",
      paramLabel = "N",
      description = "How long to wait for what --expect asks. Default: 0")
  private int seconds;

  @Option(
      names = "--output",
      paramLabel = "FORM",
      defaultValue = "table",
      description = "table, or json (a single object). Default: ${DEFAULT-VALUE}")
  private OutputForm form = OutputForm.TABLE;

  public StatusVerb() {}

  @Override
  public Integer call() throws CannotRunException, InterruptedException {
    checkOptions();
    ClusterProbe probe =
        new ClusterProbe(master.client(commandLine(), "registrar status", RESPONSE_TIMEOUT));
    Optional<RolloutGate> gate =
        expected == null ? Optional.empty() : Optional.of(await(probe, expected));
    Cluster cluster = gate.isPresent() ? gate.get().cluster() : probe.probe(master.given());
    if (cluster.masters().stream().noneMatch(MasterReport::responded)) {
      throw new CannotRunException(cluster.masters().get(0).failure(), null);
    }
    List<String> found = ClusterCheck.of(cluster);
    List<String> decisive = gate.map(RolloutGate::objections).orElse(found);
    List<String> all = Stream.concat(found.stream(), decisive.stream()).distinct().toList();
    ClusterReport report = new ClusterReport(cluster, all, gate);
    if (form == OutputForm.JSON) {
      out().println(report.json());
    } else {
      report.print(out());
    }
    return decisive.isEmpty() ? ExitStatus.OK.status() : ExitStatus.NOT_KEPT.status();
  }

  private void checkOptions() {
    if (expected != null && expected < 1) {
      throw misused("--expect must be 1 or more; got " + expected);
    } else if (seconds < 0) {
      throw misused("--seconds must be 0 or more; got " + seconds);
    } else if (seconds > 0 && expected == null) {
      throw misused("--seconds needs --expect=N, the number of masters to wait for");
    }
  }

  /** The first look that passes, or else the last. Tells each reason for waiting once. */
  private RolloutGate await(ClusterProbe probe, int masters) throws InterruptedException {
    long end = System.nanoTime() + Duration.ofSeconds(seconds).toNanos();
    Set<String> told = new HashSet<>();
    RolloutGate gate = new RolloutGate(probe.probe(master.given()), masters);
    while (!gate.objections().isEmpty() && System.nanoTime() - end < 0) {
      Stream<String> failures = gate.cluster().masters().stream().map(MasterReport::failure);
      Stream.concat(failures, gate.objections().stream())
          .filter(reason -> !reason.isEmpty() && told.add(reason))
          .forEach(reason -> err().println("waiting: " + reason));
      Thread.sleep(POLL_MILLIS);
      gate = new RolloutGate(probe.probe(master.given()), masters);
    }
    return gate;
  }
}
