package io.registrar.internal.elector.crash;

import io.registrar.Operation;
import io.registrar.Registrar;
import io.registrar.record.MasterInfo;
import io.registrar.record.RecordType;
import io.registrar.record.Records;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The record by which standbys find the leader's port. A leader without crash detection leaves it
 * as it is, so it counts only while the master that wrote it is the registry's last leader. Moves
 * and restores copy it like any record, so the storage's election must name that master too.
 *
 * @param format a record of another format is ignored
 * @param master the id of the master that wrote it, which no other process has
 * @param address as {@code HOST:PORT}
 */
record PortRecord(int format, String master, String address) {
  static final int FORMAT = 1;
  static final String ID = "leading";
  static final RecordType<PortRecord> TYPE =
      RecordType.json("registrar-crash-detection", PortRecord.class, any -> ID);
  private static final Logger LOG = LoggerFactory.getLogger(PortRecord.class);

  /** Returns the last leader's record, if that leader wrote one that this release can use. */
  static Optional<PortRecord> ofLeader(Records records) {
    try {
      Optional<String> leader =
          records.get(MasterInfo.TYPE, MasterInfo.LEADING).map(MasterInfo::id);
      return records
          .get(TYPE, ID)
          .filter(it -> it.format == FORMAT && it.address != null)
          .filter(it -> leader.filter(id -> id.equals(it.master)).isPresent());
    } catch (IllegalArgumentException unreadable) {
      LOG.debug("the address for crash detection cannot be read", unreadable);
      return Optional.empty();
    }
  }

  /** Loads the codec early, because loading it would delay the first write after a failover. */
  void rehearse() {
    Records.EMPTY.with(TYPE, this).get(TYPE, ID);
  }

  /** Writes it in the background, and retries until the term is over. */
  void publish(Registrar registrar) {
    Operation<Boolean> put =
        edit -> {
          edit.remove(TYPE, ID); // a put would decode the old record, and keep its unknown fields
          edit.put(TYPE, this);
          return true;
        };
    BackgroundWrite.start(registrar, "the address for crash detection", put);
  }

  /** Removes any such record in the background, and retries until the term is over. */
  static void withdraw(Registrar registrar) {
    if (registrar.registry().records().bytes(TYPE.key(ID)).isPresent()) {
      Operation<Boolean> remove =
          edit -> {
            edit.remove(TYPE, ID);
            return true;
          };
      BackgroundWrite.start(registrar, "that crash detection is off", remove);
    }
  }
}
