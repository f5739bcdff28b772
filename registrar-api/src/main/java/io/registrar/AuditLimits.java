package io.registrar;

/**
 * [For embedders] Bounds on the audit history. When either is exceeded, each operation evicts a few
 * of the oldest entries. Many large entries after thousands of small ones can therefore exceed the
 * byte limit for some hundred operations.
 *
 * @param entries the maximum number of entries, at least 1
 * @param bytes the maximum total size of their values, at least 1 KiB
 */
public record AuditLimits(int entries, long bytes) {
  /** Ten thousand entries, in at most 4 MiB. */
  public static final AuditLimits DEFAULT = new AuditLimits(10_000, 4 * 1024 * 1024);

  /**
   * @throws IllegalArgumentException if a bound is too small to keep anything
   */
  public AuditLimits {
    if (entries < 1 || bytes < 1024) {
      throw new IllegalArgumentException(
          "the history must keep at least 1 entry and 1024 bytes; got "
              + entries
              + " and "
              + bytes);
    }
  }
}
