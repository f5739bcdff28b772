package io.registrar.cli.log;

import io.registrar.cli.CannotRunException;
import io.registrar.cli.ExitStatus;
import io.registrar.cli.FileOwnership;
import io.registrar.cli.Verb;
import io.registrar.internal.base.message.Causes;
import io.registrar.log.internal.LogFactory;
import io.registrar.log.internal.port.OfflineLog;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/**
 * [Internal] {@code registrar log recover}: lets an operator make a surviving member the only
 * member.
 */
@Command(
    name = "recover",
    sortOptions = false,
    description = {
      "Makes a surviving member the only member, after a majority was permanently lost.",
      "Commits held only by the lost members are lost. Stop the survivor's master, and"
          + " use --dry-run first. If several members survive, choose the one with the highest"
          + " version."
    })
public final class RecoverVerb extends Verb {
  @Parameters(paramLabel = "DIR", description = "The surviving member's log directory.")
  private Path directory = Path.of("");

  @ArgGroup(multiplicity = "1")
  private Mode mode = new Mode();

  /** Selects a dry run or the actual recovery. */
  static final class Mode {
    @Option(
        names = "--dry_run",
        required = true,
        description = "Shows what the log holds and what would be done; writes nothing.")
    private boolean dryRun;

    @Option(
        names = "--the_others_are_lost_for_good",
        required = true,
        description = "Performs the recovery. The old log is renamed, not deleted.")
    private boolean decided;
  }

  @Override
  public Integer call() throws CannotRunException {
    try (FileOwnership owner = FileOwnership.preserve(List.of(directory))) {
      OfflineLog.RecoveryPlan log = LogFactory.offline(directory).planRecovery();
      log.findings().forEach(out()::println);
      if (mode.decided) {
        Path old = log.forceNewEnsemble();
        out().println("The old log is kept in " + old + "; the recovery is recorded in");
        out().println(directory.resolve(OfflineLog.RecoveryPlan.NOTE) + ".");
        out()
            .println(
                "Start this master alone, with its old flags but without --log_members. Never");
        out()
            .println(
                "start a lost one on its old directory again: two of them would be a majority");
        out().println("of the old log. Move their files aside, then add them as new members.");
      } else {
        out().println("Dry run: nothing was written. This member would become the only one. If no");
        out().println("other survivor has a higher version, and a majority is permanently lost,");
        out().println("run this again with --the-others-are-lost-for-good. First check that the");
        out()
            .println(
                "others' volumes are not merely unmounted: the old log would return with them.");
      }
      return ExitStatus.OK.status();
    } catch (IOException e) {
      throw new CannotRunException(Causes.message(e), e);
    }
  }
}
