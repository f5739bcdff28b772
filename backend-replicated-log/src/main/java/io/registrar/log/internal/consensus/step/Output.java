package io.registrar.log.internal.consensus.step;

import io.registrar.log.internal.consensus.message.Envelope;
import io.registrar.log.internal.consensus.message.EnvelopeCodec;
import io.registrar.log.internal.consensus.model.DurableRecord;
import io.registrar.log.paxos.Bytes;
import io.registrar.log.paxos.MemberId;
import io.registrar.log.paxos.Position;
import java.util.List;

/**
 * The effects of one step, with these ordering rules:
 *
 * <ol>
 *   <li>{@code persist} is appended to the store in the order of steps; several outputs may be
 *       synced as one. When it is synced, and not before, {@link Input.Persisted} is given with
 *       {@code sequence} (or a later one). If a write or a sync fails, the replica is never stepped
 *       again.
 *   <li>{@code send} may go at once: the core has held back every message until all records that it
 *       depends on were reported as synced.
 *   <li>{@code load} may be answered at once, or later, or never.
 *   <li>{@code deliver} is for the application, in order. {@link ReplicaEvent.Replay} and {@link
 *       ReplicaEvent.Truncated} have been held back until their records were synced.
 * </ol>
 *
 * @param sequence of the last record so far that needs a sync. If it has not grown, {@code persist}
 *     is written, and left to a later sync
 */
public record Output(
    long sequence,
    List<DurableRecord> persist,
    List<Outgoing> send,
    List<Load> load,
    List<ReplicaEvent> deliver) {
  public Output {
    persist = List.copyOf(persist);
    send = List.copyOf(send);
    load = List.copyOf(load);
    deliver = List.copyOf(deliver);
  }

  /**
   * A message to send. It may be lost; it must not be altered.
   *
   * @param to the recipient's id, whichever incarnation is connected under it
   * @param frame the encoded {@link Envelope} ({@link EnvelopeCodec})
   * @param urgent whether a lease depends on it, so that it should overtake entries in transit
   */
  public record Outgoing(MemberId to, Bytes frame, boolean urgent) {}

  /**
   * Asks the runtime to read chosen entries from its store, for a peer that is catching up.
   * Answered by {@link Input.Loaded}, also if the read fails; at most one is outstanding per peer.
   *
   * @param to the receiving peer
   * @param from the first position
   * @param through the last position wanted
   * @param most bytes of entries after which to stop; one entry is always read
   */
  public record Load(MemberId to, Position from, Position through, int most) {}
}
