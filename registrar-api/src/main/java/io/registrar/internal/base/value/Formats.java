package io.registrar.internal.base.value;

/** The numbers on which all stored registries rest. */
public final class Formats {
  /** The epochs and versions that a restore, a move or an accepted loss skips. */
  public static final long AHEAD = 1L << 32;

  /**
   * The highest feature level that this program supports. It versions all stored data: any new
   * format raises it, and is written only once the registry's level allows it. Only a conversion
   * raises a registry to {@code HeaderMigration.LEVEL}, so the next format takes the level after
   * that.
   */
  public static final int NEWEST_LEVEL = 1;

  private Formats() {}
}
