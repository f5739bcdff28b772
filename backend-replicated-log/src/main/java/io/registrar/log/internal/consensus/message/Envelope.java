package io.registrar.log.internal.consensus.message;

import io.registrar.log.internal.consensus.model.DurableProgress;
import io.registrar.log.internal.consensus.model.Observation;
import io.registrar.log.paxos.EnsembleId;
import io.registrar.log.paxos.Member;
import java.util.List;
import java.util.Optional;

/**
 * A message with who sent it, as it crosses the network.
 *
 * @param version the newest protocol version that the sender speaks
 * @param ensemble of the sender; empty while it has none
 * @param from who sends
 * @param progress of the sender's durable state when it was sent
 * @param observations what the sender has seen of the other members, passed on
 * @param message what it says
 */
public record Envelope(
    ProtocolVersion version,
    Optional<EnsembleId> ensemble,
    Member from,
    DurableProgress progress,
    List<Observation> observations,
    Message message) {
  /** More observations than this are not passed on in one message. */
  public static final int MOST_OBSERVATIONS = 32;

  /** Copies the list. */
  public Envelope {
    observations = List.copyOf(observations);
  }
}
