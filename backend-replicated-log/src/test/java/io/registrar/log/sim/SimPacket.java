package io.registrar.log.sim;

import io.registrar.log.internal.consensus.message.Message;
import io.registrar.log.internal.consensus.model.Content;
import io.registrar.log.paxos.Bytes;
import java.util.Map;

/** A message as the network carries it: its bytes, of what kind it is, and what hangs on it. */
record SimPacket(Bytes frame, Class<? extends Message> kind, FaultSource.Traffic traffic) {
  /** Each kind of answer, with the kind of question to which it is one, or the first of them. */
  private static final Map<Class<? extends Message>, Class<? extends Message>> QUESTIONS =
      Map.ofEntries(
          Map.entry(Message.Promise.class, Message.Prepare.class),
          Map.entry(Message.Rejected.class, Message.Prepare.class),
          Map.entry(Message.Abstained.class, Message.Prepare.class),
          Map.entry(Message.Accepted.class, Message.Accept.class),
          Map.entry(Message.Following.class, Message.Heartbeat.class),
          Map.entry(Message.PreVoteGranted.class, Message.PreVote.class),
          Map.entry(Message.Entries.class, Message.Fetch.class),
          Map.entry(Message.SnapshotOffer.class, Message.Fetch.class),
          Map.entry(Message.EndIs.class, Message.AskEnd.class),
          Map.entry(Message.Holding.class, Message.Found.class),
          Map.entry(Message.PromiseIs.class, Message.AskPromise.class),
          Map.entry(Message.NotAdmitted.class, Message.Status.class));

  static SimPacket of(Bytes frame, Message message) {
    return new SimPacket(frame, message.getClass(), trafficOf(message));
  }

  /** The kind of question that this answers; only an answer has one. */
  Class<? extends Message> question() {
    Class<? extends Message> question = QUESTIONS.get(kind);
    if (question == null) {
      throw new IllegalStateException("no answer: " + kind.getSimpleName());
    }
    return question;
  }

  private static FaultSource.Traffic trafficOf(Message message) {
    if (message instanceof Message.Accept accept
        && accept.entry().content() instanceof Content.ChangeMembership) {
      return FaultSource.Traffic.MEMBERSHIP;
    }
    if (message instanceof Message.Found) {
      return FaultSource.Traffic.FOUNDING;
    }
    if (message instanceof Message.Prepare || message instanceof Message.Accept) {
      return FaultSource.Traffic.BALLOT;
    }
    if (message instanceof Message.Promise || message instanceof Message.Accepted) {
      return FaultSource.Traffic.VOTE;
    }
    return QUESTIONS.containsKey(message.getClass())
        ? FaultSource.Traffic.ANSWER
        : FaultSource.Traffic.OTHER;
  }
}
