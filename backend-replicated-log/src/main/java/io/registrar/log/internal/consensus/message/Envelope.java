package io.registrar.log.internal.consensus.message;

import io.registrar.log.internal.consensus.model.DurableProgress;
import io.registrar.log.internal.consensus.model.Observation;
import io.registrar.log.paxos.EnsembleId;
import io.registrar.log.paxos.Member;
import java.util.List;
import java.util.Optional;

/**
 * A message with its sender's metadata, as sent over the network.
 *
 * @param version the newest protocol version that the sender supports
 * @param ensemble the sender's ensemble; empty until it has one
 * @param from the sender
 * @param progress the sender's durable progress at send time
 * @param observations the progress that the sender has observed of other members
 * @param message the payload
 */
public record Envelope(
    ProtocolVersion version,
    Optional<EnsembleId> ensemble,
    Member from,
    DurableProgress progress,
    List<Observation> observations,
    Message message) {
  /** The maximum number of observations in one message. */
  public static final int MAX_OBSERVATIONS = 32;

  public Envelope {
    observations = List.copyOf(observations);
  }
}
