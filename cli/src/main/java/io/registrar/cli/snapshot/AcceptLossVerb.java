package io.registrar.cli.snapshot;

import io.registrar.RecoveryException;
import io.registrar.RegistryLoss;
import io.registrar.cli.CannotRunException;
import io.registrar.cli.ExitStatus;
import io.registrar.cli.FileOwnership;
import io.registrar.cli.RegistryLocation;
import io.registrar.cli.Verb;
import io.registrar.spi.Storage;
import io.registrar.spi.StorageCatalog;
import io.registrar.spi.StorageException;
import java.nio.file.Path;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.TypeConversionException;

/**
 * [Internal] {@code registrar accept-loss}: lets all masters lead a storage that lacks commits they
 * saw.
 */
@Command(
    name = "accept-loss",
    customSynopsis =
        "registrar accept-loss LOSS (--from=FLAGS_FILE | --registry=NAME --work_dir=PATH OPTION...)",
    sortOptions = false,
    description = {
      "Lets all masters lead a restored or rolled-back registry that they refuse.",
      "Run it once, for a stopped master that has refused. It needs no leader, and accepts no later loss."
    })
public final class AcceptLossVerb extends Verb {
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

  public AcceptLossVerb(StorageCatalog catalog) {
    this.catalog = catalog;
    given = RegistryLocation.takenBy(buildSpec(), catalog);
  }

  @Override
  public Integer call() throws CannotRunException {
    int options = commandLine().getParseResult().matchedOptions().size();
    if (from == null ? !given.isGiven() : options > 1) {
      throw misused("give either --from alone, or --registry with its options and --work_dir");
    }
    RegistryLocation place = from == null ? given : RegistryLocation.of(from, catalog);
    RegistryLoss loss = Objects.requireNonNull(named);
    try (FileOwnership owner = place.preserveOwnership();
        Storage storage = place.open()) {
      Optional<RecoveryException> refusal = place.refusal(storage);
      if (refusal.isEmpty() && loss.isAcceptedIn(storage, RegistryLocation.TIMEOUT)) {
        out().println("nothing was changed: the loss " + loss + " was accepted before");
      } else {
        requireReported(loss, refusal);
        loss.acceptIn(storage, RegistryLocation.TIMEOUT);
        Optional<RecoveryException> still = place.refusal(storage);
        if (still.isPresent()) {
          throw new CannotRunException(
              "the master still refuses: " + still.get().getMessage(), null);
        }
        out().println("the loss " + loss + " is accepted; start the masters again");
      }
      return ExitStatus.OK.status();
    } catch (StorageException e) {
      throw new CannotRunException("the loss may not have been accepted: " + e.getMessage(), e);
    }
  }

  /** A mistyped or outdated name must neither depose a leader nor accept another loss. */
  private static void requireReported(RegistryLoss loss, Optional<RecoveryException> refusal)
      throws CannotRunException {
    if (refusal.flatMap(RecoveryException::loss).filter(loss::equals).isEmpty()) {
      throw new CannotRunException(
          "nothing was changed: give the --work_dir of a master that refuses because of "
              + loss
              + refusal.map(e -> "; this one says: " + e.getMessage()).orElse(""),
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
