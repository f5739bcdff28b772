package io.registrar.log.internal.runtime;

import io.registrar.log.internal.consensus.message.EnvelopeCodec;
import io.registrar.log.internal.consensus.message.EnvelopeCodec.Sender;
import io.registrar.log.paxos.Bytes;
import io.registrar.log.paxos.EnsembleId;
import io.registrar.log.paxos.Member;
import io.registrar.log.paxos.MemberId;
import java.time.Duration;
import java.util.Comparator;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/**
 * When each member was last heard. For people alone: what a member has voted for stays true when
 * its process is gone, so the core remembers that, and nothing of this. Thread-safe.
 */
public final class LastHeard {
  /** More than an ensemble has, with disks that were lost; beyond, the longest silent goes. */
  private static final int MOST = 256;

  private final Map<Sender, Long> heard = new ConcurrentHashMap<>();

  LastHeard() {}

  /** A frame has come over a connection with this member. */
  void received(MemberId from, Bytes frame) {
    Optional<Sender> sender =
        EnvelopeCodec.sender(frame).filter(shown -> shown.member().id().equals(from));
    if (sender.isPresent()) {
      heard.put(sender.get(), System.nanoTime());
      if (heard.size() > MOST) {
        heard.entrySet().stream()
            .min(Comparator.comparing(Map.Entry::getValue))
            .ifPresent(longest -> heard.remove(longest.getKey()));
      }
    }
  }

  /** How long ago this very incarnation was heard; empty if it never was since the start. */
  public Optional<Duration> sinceHeard(EnsembleId ensemble, Member member) {
    return Optional.ofNullable(heard.get(new Sender(ensemble, member)))
        .map(at -> Duration.ofNanos(Math.max(0, System.nanoTime() - at)));
  }
}
