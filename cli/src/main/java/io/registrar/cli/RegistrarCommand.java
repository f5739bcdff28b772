package io.registrar.cli;

import static picocli.CommandLine.Model.UsageMessageSpec.SECTION_KEY_COMMAND_LIST;

import io.registrar.cli.credential.CredentialVerb;
import io.registrar.cli.inspect.GetVerb;
import io.registrar.cli.inspect.HistoryVerb;
import io.registrar.cli.inspect.ListVerb;
import io.registrar.cli.inspect.VerifyVerb;
import io.registrar.cli.inspect.WatchVerb;
import io.registrar.cli.log.LogVerb;
import io.registrar.cli.member.LeaderVerb;
import io.registrar.cli.member.LoggingVerb;
import io.registrar.cli.member.MemberVerb;
import io.registrar.cli.member.StatusVerb;
import io.registrar.cli.member.UpgradeVerb;
import io.registrar.cli.migrate.MigrateVerb;
import io.registrar.cli.repair.DeleteVerb;
import io.registrar.cli.repair.PutBackVerb;
import io.registrar.cli.repair.PutVerb;
import io.registrar.cli.repair.SetAsideVerb;
import io.registrar.cli.repair.TakeBackVerb;
import io.registrar.cli.snapshot.AcceptLossVerb;
import io.registrar.cli.snapshot.AcceptSystemVerb;
import io.registrar.cli.snapshot.SnapshotVerb;
import io.registrar.cli.tck.CompatibilityVerb;
import io.registrar.cli.tck.TckVerb;
import io.registrar.spi.StorageCatalog;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Help;
import picocli.CommandLine.Option;
import picocli.CommandLine.ScopeType;

/** The root command. To add a verb, write its class and register it here. */
@Command(
    name = "registrar",
    description = "Inspects and administers a cluster master's registry.",
    synopsisSubcommandLabel = "VERB",
    commandListHeading = "%nEach verb has its own --help.%n",
    exitCodeListHeading = "%nExit status:%n",
    footerHeading = "%nEnvironment:%n",
    footer = {
      "  REGISTRAR_CREDENTIAL  'NAME SECRET', to log in to a master without a file",
      "  REGISTRAR_CLASSPATH   more jars, such as a third party's storage",
      "  REGISTRAR_JAVA_OPTS   more options for java, such as -Xmx1g"
    })
final class RegistrarCommand extends Verb {
  @Option(
      names = {"-h", "--help"},
      usageHelp = true,
      scope = ScopeType.INHERIT,
      description = "Shows this help and exits.")
  private boolean help;

  @Option(names = "--version", versionHelp = true, description = "Shows the version and exits.")
  private boolean version;

  private RegistrarCommand() {}

  /** Builds the command and its verbs for the storages in this catalog. */
  static CommandLine with(StorageCatalog catalog) {
    CommandLine line = new CommandLine(new RegistrarCommand());
    line.getCommandSpec().usageMessage().exitCodeList(exitStatuses());
    line.getCommandSpec()
        .version("registrar " + Main.class.getPackage().getImplementationVersion());
    Map<String, List<Object>> tasks = new LinkedHashMap<>();
    tasks.put(
        "Inspect a cluster",
        List.of(
            new StatusVerb(),
            new ListVerb(catalog).spec(),
            new GetVerb(catalog).spec(),
            new HistoryVerb(catalog).spec(),
            new WatchVerb(catalog).spec()));
    tasks.put(
        "Operate a cluster",
        List.of(
            new LeaderVerb(),
            new MemberVerb(),
            new CredentialVerb(),
            new LoggingVerb(),
            new UpgradeVerb()));
    tasks.put(
        "Back up, move and repair",
        List.of(
            new SnapshotVerb().with(catalog),
            new VerifyVerb(catalog).spec(),
            new MigrateVerb(catalog).spec(),
            new AcceptLossVerb(catalog).spec(),
            new AcceptSystemVerb(catalog).spec(),
            new PutVerb(),
            new DeleteVerb(),
            new SetAsideVerb(),
            new TakeBackVerb(),
            new PutBackVerb(),
            new LogVerb()));
    tasks.put("Test a storage", List.of(new TckVerb(catalog).spec(), new CompatibilityVerb()));
    tasks.values().forEach(verbs -> verbs.forEach(line::addSubcommand));
    line.getHelpSectionMap().put(SECTION_KEY_COMMAND_LIST, help -> byTask(help, tasks));
    return line;
  }

  /** Relies on the help having the verbs in the order in which they were added. */
  private static String byTask(Help help, Map<String, List<Object>> tasks) {
    String[] entries = help.commandList().split("(?m)^(?=  \\S)");
    Iterator<String> entry = List.of(entries).iterator();
    StringBuilder text = new StringBuilder();
    tasks.forEach(
        (task, verbs) -> {
          text.append(help.createHeading("%n%s:%n", task));
          verbs.forEach(verb -> text.append(entry.next()));
        });
    return text.toString();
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
    throw misused("a verb is needed");
  }
}
