package io.registrar;

/** [For embedders] Receives progress reports from a long task over many records. */
@FunctionalInterface
public interface Progress {
  /** Ignores all reports. */
  Progress NONE = (done, all) -> {};

  /**
   * Called on the working thread, as often as once per record. Must not block.
   *
   * @param done how many records are done
   * @param all the total number of records
   */
  void reached(long done, long all);
}
