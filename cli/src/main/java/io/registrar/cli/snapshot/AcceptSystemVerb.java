package io.registrar.cli.snapshot;

import io.registrar.cli.CannotRunException;
import io.registrar.cli.ExitStatus;
import io.registrar.cli.RegistryLocation;
import io.registrar.cli.Verb;
import io.registrar.internal.base.backend.ReplaceableServer;
import io.registrar.internal.registrar.header.StoredRegistry;
import io.registrar.spi.IncompatibleException;
import io.registrar.spi.Storage;
import io.registrar.spi.StorageCatalog;
import io.registrar.spi.StorageException;
import java.io.PrintWriter;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** [Internal] {@code registrar accept-system}: lets running masters use a new PostgreSQL server. */
@Command(
    name = "accept-system",
    customSynopsis =
        "registrar accept-system OLD NEW (--from=FLAGS_FILE | --registry=jdbc OPTION...)",
    sortOptions = false,
    description = {
      "Lets all masters go on after PostgreSQL was upgraded or replaced.",
      "Stop the old server for good, and run it once. The masters need no restart."
    })
public final class AcceptSystemVerb extends Verb {
  private final StorageCatalog catalog;
  private final RegistryLocation given;

  @Parameters(
      index = "0",
      paramLabel = "OLD",
      description = "The old server's system identifier, as a waiting master prints it.")
  private long old;

  @Parameters(index = "1", paramLabel = "NEW", description = "The new server's.")
  private long next;

  @Option(
      names = "--from",
      paramLabel = "FLAGS_FILE",
      description = "A master's flags file, in place of the storage's flags.")
  private @Nullable Path from;

  public AcceptSystemVerb(StorageCatalog catalog) {
    this.catalog = catalog;
    given = RegistryLocation.takenBy(buildSpec(), catalog);
  }

  @Override
  public Integer call() throws CannotRunException {
    int options = commandLine().getParseResult().matchedOptions().size();
    if (from == null ? !given.isGiven() : options > 1) {
      throw misused("give either --from alone, or --registry=jdbc with its options");
    }
    RegistryLocation place = from == null ? given : RegistryLocation.of(from, catalog);
    if (!place.storageName().equals("jdbc")) {
      throw new CannotRunException("only --registry=jdbc has a server to accept", null);
    }
    place.override("jdbc_accept_system", Long.toString(next));
    try (Storage storage = place.open()) {
      boolean changed =
          ((ReplaceableServer) storage).acceptSystem(old, next, RegistryLocation.TIMEOUT);
      PrintWriter out = out();
      out.println(
          changed
              ? "the system " + next + " is accepted"
              : "nothing was changed: the system " + next + " was accepted before");
      out.println(
          "it has the registry at version "
              + StoredRegistry.head(storage, RegistryLocation.TIMEOUT).version()
              + ". Running masters go on by themselves only if they have seen no later version. Otherwise they"
              + " end: load a later dump and run this again, or restart a master, which then"
              + " reports what was lost, and how to accept that loss");
      return ExitStatus.OK.status();
    } catch (IncompatibleException e) {
      throw new CannotRunException("nothing was accepted: " + e.getMessage(), e);
    } catch (StorageException e) {
      throw new CannotRunException(
          "the system may not have been accepted; run this again: " + e.getMessage(), e);
    }
  }
}
