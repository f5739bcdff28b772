package io.registrar.log.internal.runtime.loop;

import io.registrar.internal.base.message.ThrottledLog;
import io.registrar.log.internal.consensus.step.ReplicaEvent;
import io.registrar.log.internal.consensus.step.ReplicaEvent.Notice;
import io.registrar.log.internal.consensus.step.ReplicaEvent.Noticed;
import io.registrar.log.internal.port.Peers;
import io.registrar.log.paxos.MemberId;
import java.time.Duration;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Logs anomalies that the replica detects in its peers. Each kind is logged at most once a minute,
 * because a faulty peer keeps sending.
 */
final class NoticeLog {
  private static final Logger LOG = LoggerFactory.getLogger(NoticeLog.class);

  private final ThrottledLog log = new ThrottledLog(LOG, Duration.ofMinutes(1));

  void log(Noticed noticed) {
    log.warn(noticed.notice(), "member {} {}", noticed.about().value(), describe(noticed.notice()));
  }

  /** Says why a running replica gives up its store. */
  static void setAside(ReplicaEvent.ResetRequired.Cause cause, MemberId self) {
    String why =
        switch (cause) {
          case DAMAGED -> "It is damaged: check the disk";
          case ROLLED_BACK ->
              "Another member has seen a later state of this disk. If this master was running, the"
                  + " likely cause is a cloned machine: a copy of this disk was started elsewhere as"
                  + " member "
                  + self.value()
                  + ". Stop that copy, and move its files aside before it starts again. If this"
                  + " master has just started, its disk was restored from an older copy, or it is"
                  + " the clone. See \"A cloned machine\" in docs/disasters.md. If a majority was restored,"
                  + " those members may have led and acknowledged writes that only their masters'"
                  + " memory still has: stop none of them, and see \"A lost majority\"";
        };
    LOG.warn(
        "the log's store is set aside ({}); its entries are fetched from the other members, if they have them. {}",
        cause,
        why);
  }

  private static String describe(Notice notice) {
    return switch (notice) {
      case MALFORMED -> "sent a malformed message, which was ignored";
      case FOREIGN -> "belongs to another log and is ignored; " + Peers.OTHER_LOG_ADVICE;
      case IMPOSTOR ->
          "was named as the sender of a message on another member's connection; the message"
              + " was ignored";
      case DUPLICATE_ID ->
          "is claimed by a second process with another directory, while the first is still"
              + " running; the second is refused. First check the second's log_replica_id, which is"
              + " 1 unless it is set. If it is a clone, see \"A cloned machine\" in docs/disasters.md";
    };
  }
}
