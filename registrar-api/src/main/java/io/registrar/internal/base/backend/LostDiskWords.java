package io.registrar.internal.base.backend;

/**
 * The first words of the warnings with which a storage says that its members have lost too many
 * disks for waiting to help. The admin port and the command know these warnings by those words,
 * also across releases, so the words must not change.
 */
public final class LostDiskWords {
  /** Begins a warning that names the ways out. */
  public static final String ADVICE = "waiting does not help: ";

  /** Begins a warning that withholds them, because the known membership may be an old one. */
  public static final String DOUBT = "the membership of the log may be out of date here: ";

  /** Begins the warning of a member that has no vote, and refers the operator to one that has. */
  public static final String UNCONFIRMED = "too many disks of the log seem to be new: ";

  private LostDiskWords() {}
}
