package io.registrar.admin.internal.state;

import io.registrar.Operation;
import io.registrar.Refusal;
import io.registrar.Registrar;
import io.registrar.RegistryEdit;
import io.registrar.internal.elector.crash.BackgroundWrite;
import io.registrar.record.RecordType;
import io.registrar.record.Records;
import io.registrar.spi.Candidate;
import io.registrar.spi.RecordKey;
import java.net.URI;
import java.util.Optional;
import java.util.function.Supplier;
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
  static final RecordKey KEY = TYPE.key(ID);

  /**
   * Writes or removes it in the background, and retries until the term is over.
   *
   * @param address asked when the operation is decided, so that a late retry writes no old address
   */
  static void publish(Registrar registrar, Supplier<Optional<URI>> address) {
    String master = registrar.master().id();
    Operation<Boolean> put =
        edit -> {
          Optional<AdminAddress> own =
              address.get().map(it -> new AdminAddress(master, it.toString()));
          if (own.isEmpty() || !own.equals(stored(edit))) {
            edit.remove(TYPE, ID); // a put would decode the old record, which may be damaged
            if (own.isPresent()) {
              edit.put(TYPE, own.get());
            }
          }
          return own.isPresent();
        };
    BackgroundWrite.start(registrar, "the admin port's address", put);
  }

  private static Optional<AdminAddress> stored(RegistryEdit edit) {
    try {
      return edit.get(TYPE, ID);
    } catch (Refusal damaged) {
      LOG.debug("replacing the damaged address of the admin port", damaged);
      return Optional.empty();
    }
  }

  /** The address of this leader's admin port, if these records have it. */
  static Optional<String> of(Candidate leader, Records records) {
    try {
      return records
          .get(TYPE, ID)
          .filter(known -> leader.id().equals(known.master()))
          .map(AdminAddress::address);
    } catch (IllegalArgumentException damaged) {
      LOG.debug("the address of the leader's admin port is damaged", damaged);
      return Optional.empty();
    }
  }
}
