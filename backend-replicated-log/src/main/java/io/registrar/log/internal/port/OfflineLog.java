package io.registrar.log.internal.port;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/**
 * The log of a member that is not running, for an operator's tools. Each method throws an {@link
 * IOException} if a process has the log open, or the directory holds none.
 */
public interface OfflineLog {
  /**
   * A summary of the readable contents of a log.
   *
   * @param fields human-readable names and values, in display order
   * @param damage a description of each damaged region; empty for an intact log
   */
  record Summary(Map<String, String> fields, long records, int files, List<String> damage) {}

  /** Recovery from the permanent loss of a majority. Used by one thread. */
  interface RecoveryPlan {
    /** The file in the new log's directory that records what was done. */
    String NOTE = "recovered.txt";

    /** Lines of text that describe the log's owner and contents. */
    List<String> findings();

    /**
     * Replaces the log by that of a new ensemble with this member alone. The old one is renamed,
     * never deleted. Durable on return.
     *
     * @return where the old log is
     * @throws IOException the old log is still in place, or the message says where it is
     */
    Path forceNewEnsemble() throws IOException;
  }

  /** Reads every byte, and writes nothing. */
  Summary summary() throws IOException;

  /** Describes each record from number {@code from} on, and each damaged region, in file order. */
  void dump(long from, Consumer<String> records, Consumer<String> damage) throws IOException;

  /** Reads the log into memory, and writes nothing; refuses one that is damaged. */
  RecoveryPlan planRecovery() throws IOException;
}
