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
import io.registrar.cli.migrate.MoveVerb;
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
import java.util.Optional;
import java.util.function.Supplier;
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
  private record Task(String heading, List<String> verbs) {}

  private static final List<Task> TASKS =
      List.of(
          new Task("Inspect a cluster", List.of("status", "list", "get", "history", "watch")),
          new Task(
              "Operate a cluster", List.of("leader", "member", "credential", "logging", "upgrade")),
          new Task(
              "Back up, move and repair",
              List.of(
                  "snapshot",
                  "verify",
                  "migrate",
                  "accept-loss",
                  "accept-system",
                  "put",
                  "delete",
                  "set-aside",
                  "take-back",
                  "put-back",
                  "log")),
          new Task("Test a storage", List.of("tck", "compatibility")));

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
    for (Task task : TASKS) {
      task.verbs.forEach(name -> line.addSubcommand(verb(name, () -> catalog, catalog)));
    }
    line.getHelpSectionMap().put(SECTION_KEY_COMMAND_LIST, RegistrarCommand::byTask);
    return line;
  }

  /**
   * The command with one verb alone, which is built in a fraction of the time. A verb that can ask
   * a master knows no storage here.
   *
   * @return empty if there is no such verb
   */
  static Optional<CommandLine> withOnly(String name) {
    if (TASKS.stream().noneMatch(task -> task.verbs.contains(name))) {
      return Optional.empty();
    }
    Object verb = verb(name, StorageCatalog::discover, StorageCatalog.of(List.of()));
    return Optional.of(new CommandLine(new RegistrarCommand()).addSubcommand(verb));
  }

  /**
   * @param needed the storages of a verb that always opens one
   * @param offered those of a verb that opens one only with {@code --registry}
   */
  private static Object verb(String name, Supplier<StorageCatalog> needed, StorageCatalog offered) {
    return switch (name) {
      case "status" -> new StatusVerb();
      case "list" -> new ListVerb(offered).spec();
      case "get" -> new GetVerb(offered).spec();
      case "history" -> new HistoryVerb(offered).spec();
      case "watch" -> new WatchVerb(offered).spec();
      case "leader" -> new LeaderVerb();
      case "member" -> new MemberVerb();
      case "credential" -> new CredentialVerb();
      case "logging" -> new LoggingVerb();
      case "upgrade" -> new UpgradeVerb();
      case "snapshot" -> new SnapshotVerb().with(needed.get());
      case "verify" -> new VerifyVerb(offered).spec();
      case "migrate" -> new MoveVerb(needed.get()).spec();
      case "accept-loss" -> new AcceptLossVerb(needed.get()).spec();
      case "accept-system" -> new AcceptSystemVerb(needed.get()).spec();
      case "put" -> new PutVerb();
      case "delete" -> new DeleteVerb();
      case "set-aside" -> new SetAsideVerb();
      case "take-back" -> new TakeBackVerb();
      case "put-back" -> new PutBackVerb();
      case "log" -> new LogVerb();
      case "tck" -> new TckVerb(needed.get()).spec();
      case "compatibility" -> new CompatibilityVerb();
      default -> throw new IllegalArgumentException("there is no verb " + name);
    };
  }

  /** Relies on the help having the verbs in the order in which they were added. */
  private static String byTask(Help help) {
    String[] entries = help.commandList().split("(?m)^(?=  \\S)");
    Iterator<String> entry = List.of(entries).iterator();
    StringBuilder text = new StringBuilder();
    for (Task task : TASKS) {
      text.append(help.createHeading("%n%s:%n", task.heading));
      task.verbs.forEach(verb -> text.append(entry.next()));
    }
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
