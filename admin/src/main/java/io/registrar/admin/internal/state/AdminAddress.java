package io.registrar.admin.internal.state;

import io.registrar.Operation;
import io.registrar.Principal;
import io.registrar.Registrar;
import io.registrar.leader.RegistryCopy;
import io.registrar.record.RecordType;
import io.registrar.spi.Candidate;
import io.registrar.spi.UnavailableException;
import java.net.URI;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The record by which standbys find the leader's admin port. The election tells only the address
 * for the master's own clients.
 *
 * @param master the id of the master that wrote it
 */
record AdminAddress(String master, String address) {
  private static final Logger LOG = LoggerFactory.getLogger(AdminAddress.class);
  private static final String ID = "leading";
  private static final RecordType<AdminAddress> TYPE =
      RecordType.json("registrar-admin", AdminAddress.class, any -> ID);

  /** Writes it in the background, and retries until the term is over. */
  static void publish(Registrar registrar, URI address, CompletableFuture<?> over) {
    AdminAddress own = new AdminAddress(registrar.master().id(), address.toString());
    Operation<AdminAddress> put =
        edit -> {
          edit.remove(TYPE, ID); // a put would decode the old record, which may be damaged
          edit.put(TYPE, own);
          return own;
        };
    registrar
        .apply(put, Principal.MASTER)
        .whenCompleteAsync(
            (outcome, failure) -> {
              if (failure != null && !over.isDone()) {
                LOG.warn(
                    "cannot record the admin port's address; retrying: {}", failure.toString());
                publish(registrar, address, over);
              }
            },
            CompletableFuture.delayedExecutor(1, TimeUnit.SECONDS));
  }

  /** The address of this leader's admin port, according to these records. */
  static String of(Candidate leader, Optional<RegistryCopy> copy) throws UnavailableException {
    String missing = "the leader at '" + leader.address() + "' has not started an admin port";
    try {
      return copy.flatMap(it -> it.registry().get(TYPE, ID))
          .filter(known -> leader.id().equals(known.master()))
          .orElseThrow(() -> new UnavailableException(missing))
          .address();
    } catch (IllegalArgumentException damaged) {
      throw new UnavailableException(missing, damaged);
    }
  }
}
