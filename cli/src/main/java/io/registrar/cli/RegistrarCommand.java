package io.registrar.cli;

import io.registrar.cli.credential.CredentialVerb;
import io.registrar.cli.log.LogVerb;
import io.registrar.cli.look.GetVerb;
import io.registrar.cli.look.HistoryVerb;
import io.registrar.cli.look.ListVerb;
import io.registrar.cli.look.VerifyVerb;
import io.registrar.cli.look.WatchVerb;
import io.registrar.cli.member.LeaderVerb;
import io.registrar.cli.member.LoggingVerb;
import io.registrar.cli.member.MemberVerb;
import io.registrar.cli.member.StatusVerb;
import io.registrar.cli.member.UpgradeVerb;
import io.registrar.cli.migrate.MigrateVerb;
import io.registrar.cli.snapshot.AcceptLossVerb;
import io.registrar.cli.snapshot.SnapshotVerb;
import io.registrar.cli.tck.CompatibilityVerb;
import io.registrar.cli.tck.TckVerb;
import io.registrar.spi.StorageCatalog;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.Callable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** The root command. To add a verb, write its class and register it here. */
@Command(
    name = "registrar",
    description = "Inspects and administers a cluster master's registry.",
    synopsisSubcommandLabel = "VERB",
    commandListHeading = "%nVerbs, each with its own --help:%n",
    exitCodeListHeading = "%nExit status:%n",
    footerHeading = "%nEnvironment:%n",
    footer = {
      "  REGISTRAR_CREDENTIAL  'NAME SECRET', to log in to a master without a file",
      "  REGISTRAR_CLASSPATH   more jars, such as a third party's storage",
      "  REGISTRAR_JAVA_OPTS   more options for java, such as -Xmx1g"
    })
final class RegistrarCommand implements Callable<Integer> {
  @Spec private CommandSpec spec = CommandSpec.create();

  @Option(
      names = {"-h", "--help"},
      usageHelp = true,
      description = "Shows this help and exits.")
  private boolean help;

  private RegistrarCommand() {}

  /** Builds the command and its verbs for the storages in this catalog. */
  static CommandLine with(StorageCatalog catalog) {
    CommandLine line = new CommandLine(new RegistrarCommand());
    line.getCommandSpec().usageMessage().exitCodeList(exitStatuses());
    line.addSubcommand(new TckVerb(new StorageFlags(catalog)).spec());
    line.addSubcommand(new CompatibilityVerb());
    line.addSubcommand(new GetVerb(catalog).spec());
    line.addSubcommand(new ListVerb(catalog).spec());
    line.addSubcommand(new HistoryVerb(catalog).spec());
    line.addSubcommand(new WatchVerb(catalog).spec());
    line.addSubcommand(new VerifyVerb(catalog).spec());
    line.addSubcommand(new SnapshotVerb().with(catalog));
    line.addSubcommand(new AcceptLossVerb(catalog).spec());
    line.addSubcommand(new MigrateVerb(catalog).spec());
    line.addSubcommand(new StatusVerb());
    line.addSubcommand(new MemberVerb());
    line.addSubcommand(new LeaderVerb());
    line.addSubcommand(new UpgradeVerb());
    line.addSubcommand(new CredentialVerb());
    line.addSubcommand(new LogVerb());
    line.addSubcommand(new LoggingVerb());
    return line;
  }

  private static Map<String, String> exitStatuses() {
    Map<String, String> meanings = new LinkedHashMap<>();
    for (ExitStatus status : ExitStatus.values()) {
      meanings.put(Integer.toString(status.status()), status.meaning());
    }
    return meanings;
  }

  @Override
  public Integer call() {
    throw new ParameterException(spec.commandLine(), "a verb is needed");
  }
}
