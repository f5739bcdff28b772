package io.registrar.log.internal.runtime.offline;

import io.registrar.disk.DurableNames;
import io.registrar.internal.base.disk.Denials;
import io.registrar.log.internal.consensus.model.Content;
import io.registrar.log.internal.consensus.model.DurableRecord;
import io.registrar.log.internal.port.IncompatibleStoreException;
import io.registrar.log.internal.storage.LogInspector;
import io.registrar.log.node.LogOptions;
import io.registrar.log.paxos.EnsembleId;
import io.registrar.log.paxos.LogBase;
import io.registrar.log.paxos.MemberId;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * What a start without other members leaves behind: a log of one member without any commit, or a
 * learner's copy of one. It would keep its directory from joining another log, and nothing is lost
 * with it, because no other member has ever counted on its vote.
 */
public final class UnusedLog {
  private static final Logger LOG = LoggerFactory.getLogger(UnusedLog.class);

  private final MemberId self;
  private boolean used;
  private Optional<MemberId> owner = Optional.empty();
  private Optional<EnsembleId> ensemble = Optional.empty();

  private UnusedLog(MemberId self) {
    this.self = self;
  }

  /** Renames such a log. Leaves every other directory as it is. */
  public static void setAside(LogOptions options) throws IOException {
    Path home = options.directory().toAbsolutePath().normalize();
    EnsembleFile memory = EnsembleFile.at(options.memory().toAbsolutePath(), options.beginning());
    if (memory.members().size() > 1 || !new UnusedLog(options.self()).isIn(home, memory)) {
      return;
    }
    // First, because this file without its log would mean that a log was lost.
    if (Denials.RETRY.deleteIfExists(options.memory())) {
      DurableNames.sync(options.memory().toAbsolutePath().resolveSibling("."));
    }
    Path aside = SurvivingLog.unusedSibling(home, "set-aside");
    Denials.RETRY.move(home, aside);
    DurableNames.sync(home.resolveSibling("."));
    LOG.warn(
        "an empty log of one member was in the way of joining the others; it is now {}", aside);
  }

  private boolean isIn(Path home, EnsembleFile memory) throws IOException {
    try (LogInspector inspector = LogInspector.open(home)) {
      inspector.read(stored -> note(stored.record()), damaged -> used = true);
    } catch (IncompatibleStoreException e) {
      LOG.debug("no readable log in {}; opening creates one, or says what is wrong", home, e);
      return false;
    }
    boolean remembersAnother = memory.ensemble().isPresent() && !memory.ensemble().equals(ensemble);
    boolean ofAnotherId = owner.filter(id -> !id.equals(self)).isPresent();
    return !used && !remembersAnother && (ensemble.isPresent() || ofAnotherId);
  }

  private void note(DurableRecord stored) {
    if (stored instanceof DurableRecord.Started it) {
      owner = Optional.of(it.member().id());
    } else if (stored instanceof DurableRecord.Joined) {
      used |= owner.isEmpty(); // as the first record, it tells of a lost log
    } else if (stored instanceof DurableRecord.Held it) {
      used |= it.founding().membership().voters().size() > 1;
    } else if (stored instanceof DurableRecord.Begun it) {
      note(it.founding().base());
    } else if (stored instanceof DurableRecord.Installed it) {
      note(it.footing().base());
    } else if (stored instanceof DurableRecord.Accepted it) {
      note(it.vote().entry().content());
    } else if (stored instanceof DurableRecord.Learned it) {
      note(it.entry().content());
    } else {
      used |=
          !(stored instanceof DurableRecord.Promised
              || stored instanceof DurableRecord.ChosenThrough
              || stored instanceof DurableRecord.Staging
              || stored instanceof DurableRecord.Seen
              || stored instanceof DurableRecord.Retired);
    }
  }

  private void note(LogBase base) {
    used |= base.version() > 0 || base.membership().voters().size() > 1;
    ensemble = Optional.of(base.ensemble());
  }

  private void note(Content content) {
    used |= !(content instanceof Content.NoOp || content instanceof Content.BeginEpoch);
  }
}
