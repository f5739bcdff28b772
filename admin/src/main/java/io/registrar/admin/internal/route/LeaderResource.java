package io.registrar.admin.internal.route;

import io.javalin.http.Context;
import io.registrar.Registrar;
import io.registrar.admin.internal.access.Permission;
import io.registrar.admin.internal.http.Caller;
import io.registrar.admin.internal.http.Changes;
import io.registrar.admin.internal.http.JsonResponses;
import io.registrar.admin.internal.http.Query;
import io.registrar.admin.internal.http.RequestException;
import io.registrar.admin.internal.http.Resource;
import io.registrar.admin.internal.http.Routes;
import io.registrar.admin.internal.state.ServedRegistry;
import io.registrar.admin.internal.state.StorageInfo;
import io.registrar.leader.LeaderElector;
import io.registrar.operation.NoteDecision;
import io.registrar.spi.Election;
import io.registrar.spi.MembershipAdmin;
import io.registrar.spi.MembershipAdmin.Role;
import io.registrar.spi.StorageException;
import io.registrar.spi.Succession;
import io.registrar.spi.support.Deadline;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Transfers leadership, for example before maintenance: {@code POST /leader/transfer}. Queued
 * operations complete first, and this master then becomes a standby.
 */
record LeaderResource(ServedRegistry served, StorageInfo storageInfo) implements Resource {
  private static final Logger LOG = LoggerFactory.getLogger(LeaderResource.class);

  @Override
  public void install(Routes routes) {
    routes.post("/leader/transfer", Permission.ADMINISTER, this::transfer);
  }

  private void transfer(Context ctx) {
    Optional<String> asked = Query.of(ctx, List.of("to")).find("to");
    Registrar registrar = Changes.registrar(served);
    Optional<String> to = prepareSoon(asked);
    LOG.info("'{}' requested a leadership transfer {}", Caller.of(ctx), to.orElse(""));
    String from = served.address().orElseThrow().toString();
    registrar
        .apply(new NoteDecision("lead handed over", "master", from, to.orElse("")), Caller.of(ctx))
        .exceptionally(
            failure -> {
              LOG.warn("cannot record the leadership transfer in the history", failure);
              return null;
            });
    JsonResponses.send(
        ctx,
        200,
        json -> {
          json.writeStringField("from", from);
          if (to.isPresent()) {
            json.writeStringField("to", to.get());
          }
        });
    served.elector().ifPresent(LeaderElector::handOver);
  }

  /** Members report once a second whether they are in order, so a refusal may be out of date. */
  private Optional<String> prepareSoon(Optional<String> to) {
    Deadline reported = Deadline.after(Duration.ofSeconds(2));
    while (storageInfo.members().isPresent() && !reported.hasPassed()) {
      try {
        return prepare(to);
      } catch (RequestException notYet) {
        LOG.debug("no successor is ready yet", notYet);
        LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(200));
      }
    }
    return prepare(to);
  }

  /**
   * Refuses a transfer that would leave the cluster without a leader.
   *
   * @return the successor's address, if a successor was requested
   */
  private Optional<String> prepare(Optional<String> to) {
    try {
      Election election =
          storageInfo
              .storage()
              .orElseThrow(() -> new RequestException(503, "the storage is not open; try again"))
              .election();
      if (to.isPresent()) {
        return Optional.of(election.nameSuccessor(to.get()));
      }
      if (storageInfo.members().filter(members -> !hasAnother(members, election)).isPresent()) {
        throw new RequestException(
            409, "there is no other member that could lead now; 'registrar status' shows why");
      }
      return Optional.empty();
    } catch (StorageException e) {
      throw new RequestException(409, "leadership was not transferred: " + e.getMessage());
    }
  }

  private static boolean hasAnother(MembershipAdmin members, Election election) {
    return members.members().stream()
        .filter(it -> election.succession().filter(told -> told.wouldRefuse(it.id())).isEmpty())
        .anyMatch(it -> it.role() == Role.VOTER && Succession.votesAndKeepsUp(it));
  }
}
