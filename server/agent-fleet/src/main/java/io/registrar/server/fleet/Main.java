package io.registrar.server.fleet;

import io.registrar.internal.base.disk.NamedFiles;
import io.registrar.internal.base.message.Causes;
import io.registrar.internal.base.value.PathText;
import io.registrar.internal.base.value.ShownText;
import io.registrar.internal.tools.flag.WrongArguments;
import io.registrar.internal.tools.login.MasterAccess;
import io.registrar.internal.tools.login.MasterUrls;
import io.registrar.spi.DurationText;
import java.io.IOException;
import java.net.ConnectException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeoutException;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;
import picocli.CommandLine.UnmatchedArgumentException;

/** The program {@code agent-fleet}. */
@Command(
    name = "agent-fleet",
    sortOptions = false,
    usageHelpWidth = 100,
    description =
        "Simulates agents that register with a master, leave and return, and records"
            + " each acknowledgement in a journal file. With --check, compares the master's"
            + " records with that file.",
    footer = {
      "",
      "Exit status: 0 success; 1 the master lost, changed or invented a record; 2"
          + " invalid command line; 3 the master was unavailable for too long, or a file"
          + " cannot be used."
    })
public final class Main implements Callable<Integer> {
  private static final int OK = 0;
  private static final int VIOLATION = 1;
  private static final int USAGE = 2;
  private static final int CANNOT = 3;

  @Option(
      names = "--master",
      paramLabel = "URL",
      split = ",",
      defaultValue = "http://127.0.0.1:5050",
      description =
          "One or more masters, separated by commas; the leader is found automatically."
              + " Default: ${DEFAULT-VALUE}")
  private List<URI> masters = List.of();

  @Option(
      names = "--credential",
      paramLabel = "PATH",
      description =
          "A file with one 'NAME SECRET' per line. Each agent logs in with the line for"
              + " its id, or else the first line. Default: the environment variable"
              + " REGISTRAR_CREDENTIAL")
  private @Nullable Path credential;

  @Option(
      names = "--tls-ca",
      paramLabel = "PATH",
      description = "PEM file with the CA that signed the masters' certificates.")
  private @Nullable Path authority;

  @Option(names = "--agents", paramLabel = "N", description = "How many agents register.")
  private int agents;

  @Option(
      names = "--file",
      paramLabel = "PATH",
      defaultValue = "agent-fleet.log",
      description =
          "The journal of requests and acknowledgements; appended to if it has the same"
              + " seed. Default: ${DEFAULT-VALUE}")
  private Path file = Path.of("agent-fleet.log");

  @Option(names = "--check", description = "Only compares the master's records with the journal.")
  private boolean check;

  @Option(
      names = "--seed",
      paramLabel = "N",
      defaultValue = "1",
      description = "The seed for generating agents; part of their ids. Default: ${DEFAULT-VALUE}")
  private long seed;

  @Option(
      names = "--concurrency",
      paramLabel = "N",
      defaultValue = "64",
      description = "The maximum number of requests in flight. Default: ${DEFAULT-VALUE}")
  private int concurrency;

  @Option(
      names = "--churn",
      paramLabel = "N",
      defaultValue = "0",
      description =
          "The number of changes after registration: agents update, leave, become"
              + " unreachable or return. Default: ${DEFAULT-VALUE}")
  private int churn;

  @Option(
      names = "--hold",
      paramLabel = "DURATION",
      defaultValue = "0secs",
      converter = Durations.class,
      description =
          "How long to keep running afterwards, re-registering after each master"
              + " restart. Default: ${DEFAULT-VALUE}")
  private Duration hold = Duration.ZERO;

  @Option(
      names = "--patience",
      paramLabel = "DURATION",
      defaultValue = "2mins",
      converter = Durations.class,
      description = "How long to wait for an unavailable master. Default: ${DEFAULT-VALUE}")
  private Duration outageTimeout = Duration.ofMinutes(2);

  @Option(
      names = {"-h", "--help"},
      usageHelp = true,
      description = "Shows this help and exits.")
  private boolean help;

  @Option(names = "--version", versionHelp = true, description = "Shows the version and exits.")
  private boolean version;

  @Spec private CommandSpec spec = CommandSpec.create();

  private Main() {}

  /** Runs a fleet, or a check. */
  public static void main(String[] arguments) {
    CommandLine line =
        new CommandLine(new Main())
            .registerConverter(Path.class, PathText::parse)
            .registerConverter(URI.class, MasterUrls::withoutLogin)
            .setParameterExceptionHandler(Main::wrongUsage);
    line.getCommandSpec()
        .version("agent-fleet " + Main.class.getPackage().getImplementationVersion());
    Optional<String> lacking =
        WrongArguments.lackingValue(List.of(arguments), flag -> needsValue(line, flag));
    if (lacking.isPresent()) {
      System.err.println("agent-fleet: " + lacking.get());
      System.exit(USAGE);
    }
    int status = line.execute(arguments);
    boolean unsaid = status == OK && System.out.checkError();
    System.exit(unsaid ? cannot("standard output cannot be written") : status);
  }

  private static boolean needsValue(CommandLine line, String flag) {
    OptionSpec option = line.getCommandSpec().optionsMap().get(flag);
    return option != null && option.arity().min() > 0;
  }

  private static int wrongUsage(ParameterException problem, String[] arguments) {
    List<String> all = List.of(arguments);
    String why =
        problem instanceof UnmatchedArgumentException some && !some.getUnmatched().isEmpty()
            ? WrongArguments.unplaced(some.getUnmatched().get(0), all)
            : WrongArguments.hiddenIn(String.valueOf(problem.getMessage()), all);
    System.err.println("agent-fleet: " + why);
    return USAGE;
  }

  @Override
  public Integer call() throws InterruptedException {
    MasterUrls.allowHostHeader();
    for (URI master : masters) {
      require(
          MasterUrls.isValid(master),
          "--master must be a URL such as http://127.0.0.1:5050; got '"
              + ShownText.of(master.toString())
              + "'");
    }
    require(check || agents > 0, "--agents=N is needed: how many agents register, 1 or more");
    require(concurrency > 0, "--concurrency must be 1 or more");
    require(churn >= 0, "--churn must be 0 or more");
    try {
      require(!NamedFiles.isStream(file), "--file=" + file + " must be a regular file");
      MasterAccess access =
          MasterAccess.open(
              masters, new MasterAccess.Files(credential, authority, null, null), System.getenv());
      FleetCommands fleetCommands = new FleetCommands(masters, access, file);
      return check ? check(fleetCommands) : work(fleetCommands);
    } catch (ConnectException e) {
      return cannot(
          "there is no master at "
              + masters.stream().map(URI::toString).collect(Collectors.joining(", "))
              + "; is it running?"
              + (e.getMessage() == null ? "" : " (" + e.getMessage() + ")"));
    } catch (IOException | TimeoutException e) {
      return cannot(Causes.message(e));
    }
  }

  private static int cannot(String why) {
    System.err.println(TimedLine.now(TimedLine.Level.ERROR, why));
    return CANNOT;
  }

  private int work(FleetCommands fleetCommands)
      throws IOException, InterruptedException, TimeoutException {
    FleetPlan plan = new FleetPlan(agents, concurrency, churn, hold, outageTimeout);
    long start = System.nanoTime();
    FleetCounters fleetCounters = fleetCommands.work(seed, plan, System.err);
    double seconds = (System.nanoTime() - start) / 1e9;
    System.out.printf(
        Locale.ROOT,
        "agent-fleet: %,d acknowledged in %.1f s (%,.0f/s), %d unanswered and retried,"
            + " %d restarts seen, %d invalid responses%n",
        fleetCounters.acknowledged,
        seconds,
        fleetCounters.acknowledged / seconds,
        fleetCounters.unknown,
        fleetCounters.restarts,
        fleetCounters.violationCount());
    fleetCounters.broken().forEach(System.out::println);
    return fleetCounters.violationCount() == 0 ? OK : VIOLATION;
  }

  private int check(FleetCommands fleetCommands) throws IOException, InterruptedException {
    require(Files.exists(file), "--file=" + file + " does not exist: there is nothing to compare");
    Findings findings = fleetCommands.check();
    System.out.println("agent-fleet: " + findings);
    findings.problems().forEach(System.out::println);
    return findings.isClean() ? OK : VIOLATION;
  }

  private void require(boolean holds, String otherwise) {
    if (!holds) {
      throw new ParameterException(spec.commandLine(), otherwise);
    }
  }

  /** Reads durations as the master's flags do. */
  static final class Durations implements ITypeConverter<Duration> {
    @Override
    public Duration convert(String text) {
      try {
        return DurationText.parse(text);
      } catch (IllegalArgumentException e) {
        throw new CommandLine.TypeConversionException(e.getMessage());
      }
    }
  }
}
