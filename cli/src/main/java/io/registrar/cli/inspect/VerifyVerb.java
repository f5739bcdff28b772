package io.registrar.cli.inspect;

import io.registrar.RegistryHead;
import io.registrar.cli.CannotRunException;
import io.registrar.cli.ExitStatus;
import io.registrar.internal.base.backend.DamageAdvice;
import io.registrar.internal.tools.inspect.RegistryCheck;
import io.registrar.snapshot.Selection;
import io.registrar.spi.DamagedException;
import io.registrar.spi.StorageCatalog;
import io.registrar.spi.StorageException;
import java.util.List;
import java.util.Locale;
import picocli.CommandLine.Command;

/** [Internal] {@code registrar verify}: checks the integrity of a whole registry. */
@Command(
    name = "verify",
    customSynopsis = "registrar verify [--master=URL | --registry=NAME OPTION...]",
    sortOptions = false,
    description = {
      "Reads the whole registry and reports damage, without fencing the leader.",
      "Exits with status 4 if it finds damage."
    })
public final class VerifyVerb extends InspectVerb {
  public VerifyVerb(StorageCatalog catalog) {
    super(catalog);
  }

  @Override
  Selection selection() {
    return Selection.ALL;
  }

  @Override
  public Integer call() throws CannotRunException, InterruptedException {
    try {
      return super.call();
    } catch (CannotRunException e) {
      if (isDamage(e)) {
        out().println(e.getMessage());
        return ExitStatus.NOT_KEPT.status();
      }
      throw e;
    }
  }

  /** A standby finds damage while it reads the storage, and sends an error in place of the rest. */
  private boolean isDamage(CannotRunException e) {
    return e.getCause() instanceof DamagedException
        || (source.isMaster() && DamageAdvice.reportsDamage(String.valueOf(e.getMessage())));
  }

  @Override
  ExitStatus print(Found found) throws StorageException {
    RegistryHead head = RegistryHead.of(found.snapshot());
    List<String> findings = RegistryCheck.ofAnyProgram(found.snapshot());
    findings.forEach(finding -> out().println(Cells.printable(finding)));
    out()
        .println(
            String.format(
                Locale.ROOT,
                "%,d records of registry %s at version %d, %s: %s",
                head.records(),
                head.registry(),
                found.snapshot().version(),
                head.state(),
                findings.isEmpty() ? "no problems found" : "problems found: " + findings.size()));
    return findings.isEmpty() ? ExitStatus.OK : ExitStatus.NOT_KEPT;
  }
}
