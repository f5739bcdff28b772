package io.registrar.log.sim;

import io.registrar.log.internal.consensus.message.Message;
import io.registrar.log.internal.consensus.step.HeldLease;
import io.registrar.log.paxos.Timing;
import java.util.Optional;

/**
 * The timers of the core at which a {@link TimerTrap} can aim, each with the message that a process
 * sends while it runs. Replays name them by their order, so a new one goes to the end.
 */
enum Timer {
  LEASE(Message.Heartbeat.class),
  LEASE_WHILE_PREPARING(Message.Prepare.class),
  LEASE_WHILE_PROPOSING(Message.Accept.class),
  GRANT(Message.Following.class),
  PRE_VOTE(Message.PreVote.class),
  PREPARE(Message.Prepare.class),
  RETRY(Message.Accept.class),
  READ(Message.AskEnd.class),
  SILENCE(Message.Fetch.class);

  private final Class<? extends Message> sign;

  Timer(Class<? extends Message> sign) {
    this.sign = sign;
  }

  /** In how many ticks it runs out, if a message of this kind shows it running. */
  Optional<Long> ticksLeft(Class<? extends Message> sent, Timing timing, Optional<HeldLease> held) {
    if (!sent.equals(sign)) {
      return Optional.empty();
    }
    return switch (this) {
      case LEASE, LEASE_WHILE_PREPARING, LEASE_WHILE_PROPOSING -> held.map(HeldLease::ticksLeft);
      case GRANT -> Optional.of((long) timing.lease() + timing.grace());
      case PRE_VOTE -> Optional.of(3L * timing.retry());
      case PREPARE -> Optional.of(Math.max(3L * timing.retry(), timing.lease()));
      case RETRY -> Optional.of((long) timing.retry());
      case READ -> Optional.of((long) timing.lease());
      case SILENCE -> Optional.of((long) timing.silence());
    };
  }
}
