package io.registrar.internal.registrar.expiry;

import io.registrar.spi.BatchSize;

/**
 * How many records of one kind a pass may remove. A pass has room for at least twice as many
 * records as were written during the last pass, so that removal keeps up with any load. A backlog
 * makes passes grow too, but only up to a limit, so that no caller waits long behind a pass.
 *
 * @param recordsPerRemoval from 1 to 500; it never grows in a term
 * @param removals from 1 to 32; above 1 only during a backlog, that is, while passes make progress
 *     but leave records to read or remove
 */
record RemovalLimit(int recordsPerRemoval, int removals) {
  private static final int MOST_RECORDS_PER_REMOVAL = 500;
  private static final int MOST_REMOVALS = 32;
  private static final int BYTES_OF_LONGEST_KEY = 600;

  static RemovalLimit fitting(BatchSize usual) {
    long records = Math.min(usual.keys(), usual.bytes() / BYTES_OF_LONGEST_KEY);
    return new RemovalLimit((int) Math.max(1, Math.min(MOST_RECORDS_PER_REMOVAL, records)), 1);
  }

  RemovalLimit withBacklog() {
    return new RemovalLimit(recordsPerRemoval, Math.min(4 * removals, MOST_REMOVALS));
  }

  RemovalLimit withoutBacklog() {
    return new RemovalLimit(recordsPerRemoval, 1);
  }

  /**
   * Limits later removals to half as many records as the refused removal had, because a storage may
   * refuse even a batch that is within its stated limits.
   */
  RemovalLimit afterRefusalOf(int records) {
    return new RemovalLimit(Math.min(recordsPerRemoval, records / 2), removals);
  }

  boolean hasBacklog() {
    return removals > 1;
  }

  int records(int arrivedRecords) {
    return Math.max(recordsPerRemoval * removals, 2 * arrivedRecords);
  }

  /**
   * As {@link #records}, for a type whose records each need a removal of their own. Each removal
   * takes a place in the writer's queue, so a pass leaves three quarters of the places to callers,
   * unless it needs more to keep up with new records.
   */
  int singleRecords(int arrivedRecords, int queuePlaces) {
    return Math.max(Math.max(1, Math.min(recordsPerRemoval, queuePlaces / 4)), 2 * arrivedRecords);
  }
}
