package io.registrar.admin.internal.repair;

import io.registrar.Outcome;
import io.registrar.Principal;
import io.registrar.RecoveryException;
import io.registrar.Refusal;
import io.registrar.RegistrarException;
import io.registrar.admin.internal.http.NotLeadingException;
import io.registrar.admin.internal.http.RequestException;
import io.registrar.admin.internal.state.Leader;
import io.registrar.internal.standing.Standing;
import io.registrar.leader.LeaderElector;
import io.registrar.leader.internal.ElectorView;
import io.registrar.record.Records;
import io.registrar.record.Registry;
import io.registrar.record.SetAside;
import io.registrar.spi.RecordKey;
import io.registrar.spi.Snapshot;
import io.registrar.spi.Storage;
import io.registrar.spi.StorageException;
import io.registrar.spi.StoredRecord;
import io.registrar.spi.UnavailableException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** Repairs at a master that cannot lead because of a record, and only what it cannot read. */
record LeaderlessRepair(LeaderElector elector) {
  private static final Duration READ_WITHIN = Duration.ofSeconds(30);
  private static final Duration ELECTED_WITHIN = Duration.ofSeconds(30);

  /**
   * @throws NotLeadingException if the request belongs at a leader
   */
  static LeaderlessRepair at(Leader leader) {
    LeaderElector elector =
        leader
            .elector()
            .filter(
                it ->
                    ElectorView.of(it).standing().phase() != Standing.Phase.ENDED
                        && ElectorView.of(it).standing().unreadable().isPresent())
            .orElseThrow(NotLeadingException::new);
    try {
      if (leader.another().isPresent()) {
        throw new NotLeadingException();
      }
    } catch (UnavailableException e) {
      throw new RequestException(
          503,
          "nothing was changed: another master may lead, but this one cannot tell where ("
              + e.getMessage()
              + "); send the repair to the leader's admin port");
    }
    return new LeaderlessRepair(elector);
  }

  /** Reads without a session, so that a refusal or a dry run needs no election. */
  Registry read(RecordKey key) {
    Storage storage = ElectorView.of(elector).lastStorage().orElseThrow(NotLeadingException::new);
    try (Snapshot snapshot = storage.read(READ_WITHIN)) {
      List<StoredRecord> needed = new ArrayList<>();
      for (var next = snapshot.next(); next.isPresent(); next = snapshot.next()) {
        RecordKey found = next.get().key();
        if (found.equals(key) || found.kind().equals(SetAside.KIND)) {
          needed.add(next.get());
        }
      }
      return new Registry(snapshot.version(), snapshot.epoch(), Records.load(needed, List.of()));
    } catch (StorageException e) {
      throw new RequestException(
          503, "nothing was changed: the records cannot be read now: " + e.getMessage());
    }
  }

  static RepairRequest.Plan confined(RepairRequest.Plan plan, ValueCheck check) {
    return records -> {
      Replacement change = plan.on(records);
      if (change.changes() && change.before().flatMap(check::fault).isEmpty()) {
        throw new Refusal(
            Refusal.Cause.CONFLICT,
            "nothing was changed: this master does not lead, and so touches only records that it cannot read; "
                + change.key()
                + " is none of them, as 'registrar status' shows");
      }
      return change;
    };
  }

  Outcome<Replacement> run(RepairOperation operation, Principal principal)
      throws RegistrarException, InterruptedException {
    try {
      return ElectorView.of(elector).repair().run(operation, principal, ELECTED_WITHIN);
    } catch (UnavailableException e) {
      throw RequestException.plain(503, String.valueOf(e.getMessage()));
    } catch (RecoveryException e) {
      throw new RequestException(
          503,
          "the record was not changed, because this master may not take over: " + e.getMessage());
    }
  }
}
