package io.registrar.spi;

/**
 * [For backend authors] An exclusive lower bound for a new session: the epoch that {@link
 * Storage#acquire} gives is greater than the floor's (rule 3.1), and the session's first commit
 * gets a version greater than the floor's (rule 2.3).
 *
 * <p>The engine stores the epoch immediately. The version applies only to the session acquired with
 * this floor, so a restore must keep passing the floor until a commit succeeds.
 *
 * <p>It lets a registry that was restored from a backup or migrated from elsewhere continue from
 * the old one's position, so that no epoch or version is ever used twice.
 *
 * @param epoch an epoch, 0 or more
 * @param version a version, 0 or more
 */
public record Floor(long epoch, long version) {
  /** No floor: the storage's own position alone counts. */
  public static final Floor NONE = new Floor(0, 0);

  public Floor {
    if (epoch < 0 || version < 0) {
      throw new IllegalArgumentException(
          "a floor's epoch and version must be 0 or more; got " + epoch + " and " + version);
    }
  }
}
