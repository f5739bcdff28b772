package io.registrar.admin.internal.repair;

import io.javalin.http.Context;
import io.registrar.Operation;
import io.registrar.Outcome;
import io.registrar.Principal;
import io.registrar.RecoveryException;
import io.registrar.Refusal;
import io.registrar.RegistrarException;
import io.registrar.admin.internal.http.NotLeadingException;
import io.registrar.admin.internal.http.PrivateKinds;
import io.registrar.admin.internal.http.RequestException;
import io.registrar.admin.internal.state.ServedRegistry;
import io.registrar.internal.elector.standing.Standing;
import io.registrar.internal.elector.view.ElectorView;
import io.registrar.record.PrivateKind;
import io.registrar.record.Records;
import io.registrar.record.Registry;
import io.registrar.spi.RecordKey;
import io.registrar.spi.Snapshot;
import io.registrar.spi.Storage;
import io.registrar.spi.StorageException;
import io.registrar.spi.StoredRecord;
import io.registrar.spi.UnavailableException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/** Repairs at a master that cannot lead because of a record, and only what it cannot read. */
record LeaderlessRepair(ElectorView elector) {
  private static final Duration READ_WITHIN = Duration.ofSeconds(30);
  private static final Duration ELECTED_WITHIN = Duration.ofSeconds(30);

  /**
   * @throws NotLeadingException if the request belongs at a leader
   */
  static LeaderlessRepair at(ServedRegistry served) {
    ElectorView elector =
        served
            .elector()
            .filter(
                it ->
                    it.standing().phase() != Standing.Phase.ENDED
                        && it.standing().unreadable().isPresent())
            .orElseThrow(NotLeadingException::new);
    try {
      if (served.another().isPresent()) {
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
  Registry read(Context ctx, Predicate<RecordKey> wanted) {
    return read(ctx, elector.lastStorage().orElseThrow(NotLeadingException::new), wanted);
  }

  /** Admits the request again, because a master without a copy has not known the private kinds. */
  static Registry read(Context ctx, Storage storage, Predicate<RecordKey> wanted) {
    try (Snapshot snapshot = storage.read(READ_WITHIN)) {
      List<StoredRecord> needed = new ArrayList<>();
      for (var next = snapshot.next(); next.isPresent(); next = snapshot.next()) {
        RecordKey key = next.get().key();
        if (wanted.test(key) || key.kind().equals(PrivateKind.KIND)) {
          needed.add(next.get());
        }
      }
      Records records = Records.load(needed, List.of());
      PrivateKinds.serving(ctx, PrivateKind.in(records));
      return new Registry(snapshot.version(), snapshot.epoch(), records);
    } catch (StorageException e) {
      throw new RequestException(
          503, "nothing was changed: the records cannot be read now: " + e.getMessage());
    }
  }

  static RepairRequest.Plan confined(RepairRequest.Plan plan, ValueCheck check) {
    return records -> {
      Replacement change = plan.on(records);
      requireUnreadable(change, check);
      return change;
    };
  }

  static void requireUnreadable(Replacement change, ValueCheck check) throws Refusal {
    if (change.changes()
        && !check.isUnconvertible()
        && change.before().flatMap(check::fault).isEmpty()) {
      throw new Refusal(
          Refusal.Cause.CONFLICT,
          "nothing was changed: this master does not lead, and so touches only records that it cannot read; "
              + change.key()
              + " is none of them, as 'registrar status' shows");
    }
  }

  <R> Outcome<R> run(Operation<R> operation, Principal principal)
      throws RegistrarException, InterruptedException {
    try {
      if (elector.neverLeads()) {
        throw new UnavailableException(
            "nothing was changed: this master never leads, so ask one that can");
      }
      return elector.repair().run(operation, principal, ELECTED_WITHIN);
    } catch (UnavailableException e) {
      throw RequestException.plain(503, String.valueOf(e.getMessage()));
    } catch (RecoveryException e) {
      throw new RequestException(
          503,
          "the record was not changed, because this master may not take over: " + e.getMessage());
    }
  }
}
