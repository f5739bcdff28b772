package io.registrar.log.internal.consensus.leader;

import io.registrar.log.internal.consensus.message.Envelope;
import io.registrar.log.internal.consensus.message.Message;
import io.registrar.log.internal.consensus.model.Ballot;
import java.util.Optional;

/** A state of the {@link Coordinator}. Each phase handles only the replies that it waits for. */
abstract class CoordinatorPhase {
  /** Advances as far as possible, and returns the next phase or this one. */
  abstract CoordinatorPhase progress();

  /** The ballot of this phase, if it has one. */
  Optional<Ballot> ballot() {
    return Optional.empty();
  }

  void onPromise(Message.Promise m, Envelope e) {}

  void onAccepted(Message.Accepted m, Envelope e) {}

  /** Another member prepares this ballot. */
  void onRival(Ballot other) {}

  void onLeased(Message.Abstained m) {}

  /** An admitted member abstained because it is not voting yet. */
  void onLearner(Message.Abstained m) {}

  void onFollowing(Message.Following m, Envelope e) {}

  void onPreVoteGranted(Message.PreVoteGranted m, Envelope e) {}

  /** Called for every message, to update the sender's progress. */
  void onMessage(Envelope e) {}
}
