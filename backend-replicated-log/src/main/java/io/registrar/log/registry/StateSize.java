package io.registrar.log.registry;

/**
 * Estimates the records' counted size (rule 2.4) without knowing their keys. It is the size of the
 * last snapshot, and shrinks in proportion once there must be fewer records than that had. Deletes
 * alone prove nothing: records that come and go would cause a large snapshot every few megabytes.
 * Not thread-safe.
 */
final class StateSize {
  private long bytes;
  private long records;

  /** Puts less deletes, since the snapshot began. */
  private long gained;

  /** Counts a payload whose records are all new: a chunk, or a batch that fills the log. */
  void add(PayloadCodec.Outline payload) {
    bytes += payload.countedBytes();
    records += payload.puts();
  }

  /** Counts a batch that may replace records. */
  void change(PayloadCodec.Outline batch) {
    gained += batch.puts() - batch.deletes();
  }

  long bytes() {
    return gained >= 0 || records == 0 ? bytes : bytes / records * Math.max(0, records + gained);
  }
}
