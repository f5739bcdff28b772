package io.registrar.log.internal.port;

import io.registrar.log.paxos.Bytes;
import java.io.IOException;
import java.util.List;

/**
 * The entries that a member had at some moment, and all later ones. They stay on its disk until
 * this is closed, even if the log is truncated or a fetched snapshot replaces it. Thread-safe.
 */
public interface HeldEntries extends AutoCloseable {
  /**
   * The payloads of consecutive batches and chunks that the state machine was given. Blocks.
   *
   * @throws IOException if they cannot be read. If they are damaged, a member recovers from its
   *     peers if enough of them answer, and an only voter reports a {@linkplain
   *     LogMember#deletedFile lost file}.
   */
  List<Bytes> payloads(long from, long through) throws IOException;

  /** Idempotent, and does not block. */
  @Override
  void close();
}
