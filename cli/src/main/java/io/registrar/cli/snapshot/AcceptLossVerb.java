package io.registrar.cli.snapshot;

import io.registrar.RecoveryException;
import io.registrar.RegistryLoss;
import io.registrar.cli.CannotRunException;
import io.registrar.cli.ExitStatus;
import io.registrar.cli.FileOwnership;
import io.registrar.cli.RegistryLocation;
import io.registrar.spi.Candidate;
import io.registrar.spi.Storage;
import io.registrar.spi.StorageCatalog;
import io.registrar.spi.StorageException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.TypeConversionException;

/** {@code registrar accept-loss}: lets all masters lead a storage that lacks commits they saw. */
@Command(
    name = "accept-loss",
    customSynopsis = "registrar accept-loss LOSS (--from=FLAGS_FILE | --registry=NAME OPTION...)",
    sortOptions = false,
    description = {
      "Lets all masters lead a restored or rolled-back registry that they refuse.",
      "Run it once, on a master that has refused. It needs no leader, and accepts no later loss."
    })
public final class AcceptLossVerb implements Callable<Integer> {
  private final CommandSpec spec;
  private final StorageCatalog catalog;
  private final RegistryLocation given;

  @Parameters(
      paramLabel = "LOSS",
      converter = LossName.class,
      description = "REGISTRY:EPOCH:VERSION, as the master that refuses prints it.")
  private @Nullable RegistryLoss named;

  @Option(
      names = "--from",
      paramLabel = "FLAGS_FILE",
      description = "That master's flags file, in place of the storage's flags.")
  private @Nullable Path from;

  @Option(
      names = {"-h", "--help"},
      usageHelp = true,
      description = "Shows this help and exits.")
  private boolean help;

  public AcceptLossVerb(StorageCatalog catalog) {
    this.catalog = catalog;
    spec = CommandSpec.forAnnotatedObject(this);
    given = RegistryLocation.takenBy(spec, catalog);
  }

  /** The picocli model of this verb. */
  public CommandSpec spec() {
    return spec;
  }

  @Override
  public Integer call() throws CannotRunException {
    if (given.isGiven() == (from != null)) {
      throw new ParameterException(spec.commandLine(), "give either --from or --registry");
    }
    RegistryLocation place = from == null ? given : RegistryLocation.of(from, catalog);
    RegistryLoss loss = Objects.requireNonNull(named);
    try (FileOwnership owner = place.preserveOwnership();
        Storage storage = place.open()) {
      requireMeant(loss, place, storage);
      boolean changed = loss.acceptIn(storage, RegistryLocation.TIMEOUT);
      Optional<RecoveryException> refusal = place.refusal(storage);
      if (refusal.isPresent()) {
        throw new CannotRunException(
            "the master still refuses: " + refusal.get().getMessage(), null);
      }
      PrintWriter out = spec.commandLine().getOut();
      out.println(
          changed
              ? "the loss " + loss + " is accepted; start the masters again"
              : "nothing was changed: the storage has all of "
                  + loss
                  + ", or its loss is accepted");
      return ExitStatus.OK.status();
    } catch (StorageException e) {
      throw new CannotRunException("the loss may not be accepted yet: " + e.getMessage(), e);
    }
  }

  /** A mistyped or outdated name must neither depose a leader nor accept another loss. */
  private static void requireMeant(RegistryLoss loss, RegistryLocation place, Storage storage)
      throws CannotRunException, StorageException {
    Optional<RegistryLoss> seen = place.refusal(storage).flatMap(RecoveryException::loss);
    if (seen.isPresent() && !seen.get().equals(loss)) {
      throw new CannotRunException(
          "the master of this --work_dir refuses because of the loss "
              + seen.get()
              + ", not "
              + loss
              + "; nothing was changed",
          null);
    }
    Optional<Candidate> leader = RegistryLocation.leader(storage);
    if (seen.isEmpty() && leader.isPresent() && loss.isLossIn(storage, RegistryLocation.TIMEOUT)) {
      throw new CannotRunException(
          "a master leads at "
              + leader.get().address()
              + ", and would be deposed; give the --work_dir of a master that reports this loss",
          null);
    }
  }

  /** Reads a loss from the command line. */
  static final class LossName implements ITypeConverter<RegistryLoss> {
    @Override
    public RegistryLoss convert(String text) {
      try {
        return RegistryLoss.parse(text);
      } catch (IllegalArgumentException e) {
        throw new TypeConversionException(e.getMessage());
      }
    }
  }
}
