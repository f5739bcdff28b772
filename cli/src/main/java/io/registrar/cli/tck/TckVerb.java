package io.registrar.cli.tck;

import io.registrar.cli.CannotRunException;
import io.registrar.cli.ExitStatus;
import io.registrar.cli.StorageFlags;
import io.registrar.cli.Verb;
import io.registrar.internal.base.disk.NamedFiles;
import io.registrar.internal.base.message.Causes;
import io.registrar.internal.base.value.PathText;
import io.registrar.spi.Storage;
import io.registrar.spi.StorageCatalog;
import io.registrar.spi.StorageException;
import io.registrar.spi.StorageProvider;
import io.registrar.tck.Faults;
import io.registrar.tck.StorageTck;
import io.registrar.tck.report.TckReport;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;

/**
 * [Internal] {@code registrar tck}: checks that a storage on the class path meets the storage
 * contract.
 */
@Command(
    name = "tck",
    customSynopsis =
        "registrar tck --registry=NAME --report=DIR [OPTION of the kit or the storage]...",
    sortOptions = false,
    description = {
      "Runs the compatibility test kit on a storage on the class path, and writes its report.",
      "",
      "Each test creates a registry with its own directory and name. Registries in a"
          + " shared engine are not removed afterwards, so give the kit a dedicated database,"
          + " node or directory."
    },
    exitCodeListHeading = "%nExit status:%n",
    exitCodeList = {
      "0:every applicable test ran and passed",
      "2:invalid command line",
      "3:the storage cannot be opened, or the report cannot be written",
      "4:a rule is broken, or not every test was run"
    })
public final class TckVerb extends Verb {
  private final StorageFlags storage;

  @Option(
      names = "--report",
      required = true,
      paramLabel = "DIR",
      description = "The directory for report.html, report.json and report.md.")
  private @Nullable Path report;

  @Option(
      names = "--only",
      split = ",",
      paramLabel = "RULE",
      description =
          "Runs only these rule numbers (2.3) or test names. A partial run does not prove"
              + " compatibility.")
  private List<String> only = new ArrayList<>();

  @Option(
      names = "--profile",
      description = "Also measures approximate speeds; adds about 20 seconds.")
  private boolean profile;

  @Option(
      names = "--files",
      converter = BelowWorkDirectory.class,
      paramLabel = "DIR",
      description =
          "The directory, relative to the work directory, that holds all of a"
              + " registry's data. Lets the kit corrupt, delete and roll back files there"
              + " (rule 7.1).")
  private @Nullable Path files;

  @Option(
      names = "--disk_bytes",
      paramLabel = "N",
      description =
          "For a storage that keeps its data in the work directory: lets the kit put"
              + " that on a disk of this size and fill it (rule 7.3). Needs permission to"
              + " mount.")
  private @Nullable Long diskBytes;

  @Option(
      names = "--proxy_to",
      paramLabel = "HOST:PORT",
      description =
          "The engine's address on this machine, as the storage's options spell it. Lets the kit"
              + " put its proxy in between, and lose, delay and cut off requests and replies.")
  private @Nullable String proxyTo;

  @Option(
      names = "--history_calls",
      paramLabel = "N",
      description = "The number of calls in the random histories; at least 300. Default: 10000")
  private @Nullable Integer historyCalls;

  @Option(
      names = "--seed",
      paramLabel = "N",
      description = "The random seed, as printed by a failed history.")
  private @Nullable Long seed;

  @Option(
      names = "--time_factor",
      paramLabel = "X",
      description = "Multiplies all deadlines, for example by 3 on a slow machine.")
  private @Nullable Double timeFactor;

  @Option(
      names = "--fail_if_not_run",
      description =
          "Lists a test that a busy machine left without a verdict as failed, not as skipped."
              + " The status is 4 either way.")
  private boolean failIfNotRun;

  public TckVerb(StorageCatalog catalog) {
    storage = new StorageFlags(buildSpec(), catalog);
    storage.declareRequired();
  }

  @Override
  public Integer call() throws CannotRunException {
    requireEnoughCalls();
    KitPlan plan = plan(storage.provider());
    Path directory = Objects.requireNonNull(report);
    setProperties(directory);
    checkStorageOpens(plan);
    prepareReportDirectory(directory);
    PrintWriter out = out();
    KitRun run = KitRun.of(plan, out);
    if (run.tests() == 0) {
      throw misused(
          "the kit has no test " + only + "; give a test name or a rule number such as 2.3");
    }
    if (Files.notExists(directory.resolve("report.json"))) {
      out.println("Proves nothing: no test has opened the storage, or no report could be written.");
      return ExitStatus.NOT_KEPT.status();
    }
    TckReport result = read(directory);
    out.println(result.headline());
    out.println("report: " + directory.resolve("report.html").toAbsolutePath().normalize());
    boolean kept = result.contractKept() && run.failures() == 0;
    return (kept ? ExitStatus.OK : ExitStatus.NOT_KEPT).status();
  }

  private KitPlan plan(StorageProvider provider) {
    Faults faults = Faults.none();
    Path below = files;
    if (below != null) {
      requireInsideWorkDirectory(below);
      faults = faults.withFiles(target -> target.workDirectory().resolve(below));
    }
    if (diskBytes != null) {
      faults = faults.withFullDisk(diskBytes);
    }
    if (proxyTo != null) {
      EngineAddress engine = engineAt(proxyTo);
      faults = faults.withConnection(engine.address(), engine);
    }
    return new KitPlan(
        provider.getClass(), storage.options(), faults, only, new KitPlan.Registries());
  }

  private EngineAddress engineAt(String text) {
    try {
      return EngineAddress.in(storage.options(), text);
    } catch (IllegalArgumentException e) {
      throw new ParameterException(
          commandLine(), "--proxy_to=" + text + " " + Causes.message(e), e);
    }
  }

  /** The kit destroys these files, so they must be inside a directory that it created. */
  private void requireInsideWorkDirectory(Path below) {
    if (below.isAbsolute() || below.normalize().startsWith("..")) {
      throw misused(
          "--files="
              + below
              + " is outside the kit's work directories, and the kit corrupts and deletes"
              + " these files; give a path relative to the work directory, such as"
              + " --files=registry.leveldb");
    }
  }

  private void requireEnoughCalls() {
    if (historyCalls != null && historyCalls < StorageTck.LEAST_CALLS) {
      throw misused(
          "--history_calls="
              + historyCalls
              + " proves nothing; give at least "
              + StorageTck.LEAST_CALLS);
    }
  }

  /** The kit runs under JUnit, and reads its settings from system properties when it is loaded. */
  private void setProperties(Path directory) {
    System.setProperty("registrar.tck.report", directory.toString());
    System.setProperty("registrar.tck.profile", Boolean.toString(profile));
    if (failIfNotRun) {
      System.setProperty("registrar.tck.failIfNotRun", "true");
    }
    set("registrar.tck.historyCalls", historyCalls);
    set("registrar.tck.seed", seed);
    set("registrar.tck.timeFactor", timeFactor);
  }

  private static void set(String property, @Nullable Number value) {
    if (value != null) {
      System.setProperty(property, value.toString());
    }
  }

  /** Fails early, instead of in every test, if the engine is unreachable. */
  private static void checkStorageOpens(KitPlan plan) throws CannotRunException {
    try {
      Path directory = Files.createTempDirectory("registrar-tck");
      try (Storage opened = plan.target(directory).open()) {
        opened.capabilities();
      } finally {
        io.registrar.tck.fault.FileDamage.deleteTree(directory);
      }
    } catch (StorageException | IllegalArgumentException e) {
      throw new CannotRunException("the storage cannot be opened: " + Causes.message(e), e);
    } catch (IOException e) {
      throw new CannotRunException("cannot create a temporary directory: " + e, e);
    }
  }

  /** Fails before the run if the report cannot be written. */
  private static void prepareReportDirectory(Path directory) throws CannotRunException {
    try {
      Files.createDirectories(directory);
      // An earlier run's report must not be mistaken for this run's.
      Files.deleteIfExists(NamedFiles.followed(directory.resolve("report.json")));
      Files.delete(Files.createTempFile(directory, "report", ".tmp"));
    } catch (IOException e) {
      throw new CannotRunException(
          "no report can be written to --report=" + directory + " (" + e + ")", e);
    }
  }

  private static TckReport read(Path directory) throws CannotRunException {
    try {
      return TckReport.read(directory.resolve("report.json"));
    } catch (IOException e) {
      throw new CannotRunException(
          "the report in " + directory + " cannot be read back (" + Causes.message(e) + ")", e);
    }
  }

  /** Unlike the command's other paths, this one does not depend on the current directory. */
  static final class BelowWorkDirectory implements ITypeConverter<Path> {
    @Override
    public Path convert(String text) {
      return PathText.parse(text);
    }
  }
}
