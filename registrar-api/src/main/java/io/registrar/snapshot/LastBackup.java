package io.registrar.snapshot;

import io.registrar.record.RecordType;
import io.registrar.record.Registry;
import java.time.Instant;
import java.util.Optional;
import org.slf4j.LoggerFactory;

/**
 * [For embedders] The latest backup, stored as a record so that it survives a failover.
 *
 * @param at when it started
 * @param version the saved version
 * @param file its path on the master that made it
 */
public record LastBackup(Instant at, long version, String file) {
  private static final String ID = "last";

  /** There is one record of this kind. Recovery succeeds even if it is missing or undecodable. */
  public static final RecordType<LastBackup> TYPE =
      RecordType.json("registrar-backup", LastBackup.class, backup -> ID);

  /** The latest recorded backup; empty if there is none or its record cannot be decoded. */
  public static Optional<LastBackup> of(Registry registry) {
    try {
      return registry.get(TYPE, ID);
    } catch (IllegalArgumentException e) {
      LoggerFactory.getLogger(LastBackup.class)
          .warn("{}; the next backup replaces it", e.getMessage());
      return Optional.empty();
    }
  }
}
