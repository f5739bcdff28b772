package io.registrar.internal.base.backend;

/** The ways out of a damaged registry. They come before the finding, since a stop may close one. */
public final class DamageAdvice {
  /** Commands of other releases look for these words in a master's error, so they must stay. */
  private static final String DAMAGED = "the registry is damaged";

  private static final String FROM_THE_LEADER =
      DAMAGED
          + ". If a master still leads, stop no master: mend the records through it,"
          + " or rescue them with 'registrar snapshot save FILE --master=LEADER_URL'. Otherwise ";
  private static final String SALVAGE =
      "run 'registrar snapshot save FILE --salvage' with the storage's flags";
  private static final String FOUND =
      ". See \"Records changed by hand\" in docs/disasters.md. The damage: ";

  private DamageAdvice() {}

  /** Whether a master's error reports damage, rather than a failure to read. */
  public static boolean reportsDamage(String message) {
    return message.contains(DAMAGED);
  }

  /** A storage's finding, in words that {@link #reportsDamage} knows. */
  public static String report(String finding) {
    return reportsDamage(finding) ? finding : DAMAGED + ": " + finding;
  }

  /** For records that can be read, and do not match their header. */
  public static String salvage(String finding) {
    return FROM_THE_LEADER + SALVAGE + FOUND + finding;
  }

  /** For a storage that can be read once the operator has taken a step. */
  public static String salvageAfter(String step, String finding) {
    return FROM_THE_LEADER + step + ", and " + SALVAGE + FOUND + finding;
  }

  /** For a running leader's finding, of which only a new takeover can tell the extent. */
  public static String restart(String finding) {
    return finding
        + "; restart this master, which then checks the registry and names the next step";
  }

  /** For a storage whose header is gone or corrupt. */
  public static String backup(String finding) {
    return FROM_THE_LEADER + "only a backup helps" + FOUND + finding;
  }
}
