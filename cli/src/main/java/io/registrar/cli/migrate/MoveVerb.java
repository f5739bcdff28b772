package io.registrar.cli.migrate;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.registrar.MovedRegistry;
import io.registrar.Registrar;
import io.registrar.RegistrarException;
import io.registrar.RegistryHead;
import io.registrar.RegistryMove;
import io.registrar.RegistryMove.Moved;
import io.registrar.RegistryState;
import io.registrar.cli.CannotRunException;
import io.registrar.cli.ExitStatus;
import io.registrar.cli.FileOwnership;
import io.registrar.cli.ProgressReporter;
import io.registrar.cli.RegistryLocation;
import io.registrar.cli.Verb;
import io.registrar.cli.member.ConnectionFlags;
import io.registrar.internal.registrar.header.Sharing;
import io.registrar.internal.registrar.move.MoveReport;
import io.registrar.internal.tools.flag.TargetName;
import io.registrar.spi.Candidate;
import io.registrar.spi.DamagedException;
import io.registrar.spi.IncompatibleException;
import io.registrar.spi.Snapshot;
import io.registrar.spi.Storage;
import io.registrar.spi.StorageCatalog;
import io.registrar.spi.StorageException;
import java.net.http.HttpRequest.BodyPublishers;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Locale;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** [Internal] {@code registrar migrate}: moves a registry through the leader, or offline. */
@Command(
    name = "migrate",
    customSynopsis = {
      "registrar migrate --registry=NAME OPTION... [--master=URL] [--keep_leading]",
      "       registrar migrate --registry=NAME OPTION... --from=FLAGS_FILE [--back]"
    },
    sortOptions = false,
    description = {
      "Moves a registry to another storage. The leader copies it while serving, and then exits.",
      "With --from, moves it while no master runs, or finishes an interrupted move."
    })
public final class MoveVerb extends Verb {
  private static final Duration MOVE_TIMEOUT = Duration.ofHours(12);

  private final StorageCatalog catalog;
  private final RegistryLocation target;

  @Mixin private final ConnectionFlags master = new ConnectionFlags();

  @Option(
      names = "--keep_leading",
      description = "The leader continues on the new storage instead of exiting.")
  private boolean keepLeading;

  @Option(
      names = "--from",
      paramLabel = "FLAGS_FILE",
      description = "The old storage, as a master's flags file: registry=NAME, work_dir=PATH, ...")
  private @Nullable Path from;

  @Option(
      names = "--back",
      description = "Undoes the move, unless a master has led the new storage.")
  private boolean back;

  public MoveVerb(StorageCatalog catalog) {
    this.catalog = catalog;
    target = RegistryLocation.neededBy(buildSpec(), catalog);
  }

  @Override
  public Integer call() throws CannotRunException, InterruptedException {
    Path flagsFile = from;
    if (flagsFile != null && keepLeading) {
      throw misused("--keep_leading needs a running master; omit --from");
    } else if (flagsFile != null) {
      withoutMaster(RegistryLocation.of(flagsFile, catalog));
    } else if (back) {
      throw misused("--back needs --from=FLAGS_FILE");
    } else {
      target.checkTarget();
      ObjectNode request = target.toJson();
      request.put("keepLeading", keepLeading);
      master
          .client(commandLine(), "registrar verify")
          .askAndFollow(
              "POST",
              "/migrate",
              BodyPublishers.ofString(request.toString()),
              MOVE_TIMEOUT,
              out()::println);
    }
    return ExitStatus.OK.status();
  }

  private void withoutMaster(RegistryLocation old) throws CannotRunException, InterruptedException {
    target.keepNameOf(old);
    try (FileOwnership oldOwner = old.preserveOwnership();
        FileOwnership newOwner = target.preserveOwnership();
        Storage source = old.open()) {
      requireNoLeader(source);
      boolean hasLeft = head(source).state() == RegistryState.MOVED;
      if (!hasLeft && !back) {
        target.checkTarget();
      }
      try (Storage destination = target.make()) {
        if (back) {
          takeBack(source, old, destination);
        } else {
          forward(source, old, destination, hasLeft);
        }
      }
    } catch (StorageException | RegistrarException e) {
      throw new CannotRunException(String.valueOf(e.getMessage()), e);
    }
  }

  /** Fails for an empty source, where recovery would found a registry. */
  private static RegistryHead head(Storage source) throws StorageException, CannotRunException {
    try (Snapshot snapshot = source.read(RegistryLocation.TIMEOUT)) {
      return RegistryHead.of(snapshot);
    } catch (IncompatibleException e) {
      throw new CannotRunException("--from: " + e.getMessage(), e);
    }
  }

  /** Avoids fencing a running leader. */
  private static void requireNoLeader(Storage source) throws StorageException, CannotRunException {
    Optional<String> leader = RegistryLocation.leader(source).map(Candidate::address);
    if (leader.isPresent()) {
      throw new CannotRunException(
          "a master leads at "
              + leader.get()
              + ": to move the registry through it, use --master="
              + leader.get(),
          null);
    }
  }

  private void takeBack(Storage source, RegistryLocation old, Storage destination)
      throws CannotRunException, StorageException {
    requireNoLeader(destination); // one that kept leading may not have changed a record yet
    TargetName name = old.nameAfterMove(target);
    name.warning().ifPresent(out()::println);
    RegistryHead head;
    try {
      head =
          new MovedRegistry(source, destination, RegistryLocation.TIMEOUT)
              .takeBack(old.place(name));
    } catch (IncompatibleException e) {
      throw e; // a refusal, which has its own advice
    } catch (StorageException e) {
      throw new CannotRunException(
          "the undo was cut off: "
              + e.getMessage()
              + ". No record is lost, but it may be that masters can lead neither storage. To go"
              + " on, repeat the command; if it says that the registry has not moved, the undo is"
              + " complete. To finish the move instead, leave out --back",
          e);
    }
    out().println("the registry " + head.registry() + " is back in its old storage");
    out().println(Sharing.UNKNOWN.advice());
    out().println("start the masters with " + old.flags(name));
  }

  private void forward(Storage source, RegistryLocation old, Storage destination, boolean hasLeft)
      throws CannotRunException, StorageException, RegistrarException, InterruptedException {
    TargetName name = target.nameAfterMove(old);
    name.warning().ifPresent(out()::println);
    if (hasLeft) {
      finish(source, destination);
    } else {
      move(source, old, destination, name);
    }
    try {
      target.remember(destination);
    } catch (StorageException e) {
      throw new CannotRunException(
          "the registry has moved, but the new storage cannot be read: "
              + e.getMessage()
              + ". "
              + MoveReport.FINISH_OR_UNDO,
          e);
    }
    out().println(Sharing.of(destination).advice());
    out().println(Sharing.of(destination).start(target.flags(name)));
  }

  private void finish(Storage source, Storage destination) throws CannotRunException {
    try {
      RegistryHead head = new MovedRegistry(source, destination, RegistryLocation.TIMEOUT).finish();
      out().println("the registry " + head.registry() + " is in its new storage");
    } catch (IncompatibleException | DamagedException e) {
      throw new CannotRunException(String.valueOf(e.getMessage()), e); // with its own advice
    } catch (StorageException e) {
      throw new CannotRunException(
          "the registry has left its old storage, and may not be active in the new one: "
              + e.getMessage()
              + ". "
              + MoveReport.FINISH_OR_UNDO,
          e);
    }
  }

  private void move(Storage source, RegistryLocation old, Storage destination, TargetName name)
      throws CannotRunException, RegistrarException, InterruptedException {
    try (Registrar registrar = Registrar.recover(source, old.options())) {
      MoveReport report = new MoveReport(registrar, new ProgressReporter(err(), "sent"));
      try {
        printResult(
            new RegistryMove(destination, target.place(name), report, RegistryLocation.TIMEOUT)
                .run(registrar));
      } catch (StorageException | RegistrarException e) {
        throw new CannotRunException(report.after(e), e);
      }
    }
  }

  private void printResult(Moved moved) {
    out()
        .println(
            String.format(
                Locale.ROOT,
                "%,d records were moved to the new storage, as registry %s",
                moved.records(),
                moved.registry()));
  }
}
