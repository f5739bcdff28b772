package io.registrar.jdbc.internal.election;

import io.registrar.jdbc.internal.connection.Database;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The last number of each registry that this process has given up and could not release. It
 * outlives the storage, because the outage that fails a release often has the storage reopened too,
 * and nobody would lead until the lease had expired. See rule 5 of {@link LeaseElection}.
 * Thread-safe.
 */
final class UnreleasedLeases {
  private static final Map<String, Long> NUMBERS = new ConcurrentHashMap<>();

  private UnreleasedLeases() {}

  static void remember(Database database, long leaseNumber) {
    NUMBERS.put(key(database), leaseNumber);
  }

  static void forget(Database database) {
    NUMBERS.remove(key(database));
  }

  static boolean contain(Database database, long leaseNumber) {
    return Long.valueOf(leaseNumber).equals(NUMBERS.get(key(database)));
  }

  private static String key(Database database) {
    return database.registry() + " " + database.address().url();
  }
}
