package io.registrar.log.internal.transport;

import static java.util.Comparator.naturalOrder;

import io.registrar.log.internal.transport.socket.NetworkMeter;
import io.registrar.log.internal.transport.socket.NetworkTiming;
import io.registrar.log.internal.transport.socket.Packet;
import io.registrar.log.paxos.Bytes;
import io.registrar.log.paxos.Member;
import io.registrar.log.paxos.MemberId;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.LongAdder;
import org.jspecify.annotations.Nullable;

/**
 * All streams to one member. Thread-safe.
 *
 * <ol>
 *   <li>Both sides dial, so there are normally two streams; one is enough.
 *   <li>A frame uses the stream that last delivered one from this member. So two processes with one
 *       id each get their replies, and any member that can be heard can be reached.
 *   <li>While a stream is busy with large frames, further frames queue behind them, and urgent ones
 *       take the other stream, if that leads to the same incarnation. A heartbeat thus shares a
 *       thin link with an entry instead of waiting for it.
 *   <li>A new stream replaces the older one of its kind, since the peer notices a lost connection
 *       first.
 *   <li>A visitor, meaning a member of another ensemble, is read but never answered, and does not
 *       displace the member whose id it claims.
 * </ol>
 */
final class PeerLink {
  private final MemberId peer;
  private final NetworkMeter meter;
  private final LongAdder dropped = new LongAdder();
  private @Nullable PeerStream dialed;
  private @Nullable PeerStream accepted;
  private @Nullable PeerStream visitor;
  private @Nullable Member dialedAs;
  private @Nullable Member acceptedAs;
  private volatile @Nullable PeerStream route;
  private volatile @Nullable PeerStream lastUsed;

  /** The {@link System#nanoTime} of the last answer to a dial, if another ensemble gave it. */
  private volatile Optional<Long> foreignAt = Optional.empty();

  /** The addresses that the member has last sent. */
  private volatile Map<MemberId, InetSocketAddress> reported = Map.of();

  /** How many threads read a connection of this link, or are about to. */
  private final AtomicInteger readers = new AtomicInteger();

  PeerLink(MemberId peer, NetworkMeter meter) {
    this.peer = peer;
    this.meter = meter;
  }

  MemberId peer() {
    return peer;
  }

  PeerLink lend() {
    readers.incrementAndGet();
    return this;
  }

  void giveBack() {
    readers.decrementAndGet();
  }

  boolean isInUse() {
    return readers.get() > 0;
  }

  Map<MemberId, InetSocketAddress> reported() {
    return reported;
  }

  void reported(Map<MemberId, InetSocketAddress> addresses) {
    reported = addresses;
  }

  void send(Bytes frame) {
    PeerStream way = route;
    PeerStream last = lastUsed;
    if (way != null && last != null && last != way && last.isBusy() && besides(way) == last) {
      way = last;
    }
    lastUsed = way;
    send(way, frame);
  }

  void sendUrgent(Bytes frame) {
    PeerStream way = route;
    PeerStream other = way != null && way.isBusy() ? besides(way) : null;
    send(other == null || other.isBusy() ? way : other, frame);
  }

  /** The other stream to the same incarnation, if there is one. */
  private synchronized @Nullable PeerStream besides(PeerStream stream) {
    if (!Objects.equals(dialedAs, acceptedAs)) {
      return null;
    }
    return stream == dialed ? accepted : dialed;
  }

  private void send(@Nullable PeerStream way, Bytes frame) {
    if (way == null || !way.send(new Packet(Packet.Kind.FRAME, frame))) {
      dropped.increment();
      meter.framesDropped.increment();
    }
  }

  /** Sends to every process that is connected under this member id. */
  void sendToAll(Packet packet) {
    members().forEach(stream -> stream.send(packet));
  }

  void dialed(PeerStream stream, Member as) {
    PeerStream before;
    synchronized (this) {
      before = dialed;
      dialed = stream;
      dialedAs = as;
      foreignAt = Optional.empty();
      joined(stream, before);
    }
    replace(before);
  }

  /** A member of another ensemble has answered a dial. It sends no frame that would tell so. */
  void answeredAsForeign() {
    foreignAt = Optional.of(System.nanoTime());
  }

  void accepted(PeerStream stream, Member as) {
    PeerStream before;
    synchronized (this) {
      before = accepted;
      accepted = stream;
      acceptedAs = as;
      joined(stream, before);
    }
    replace(before);
  }

  void visited(PeerStream stream) {
    PeerStream before;
    synchronized (this) {
      before = visitor;
      visitor = stream;
    }
    replace(before);
  }

  /** A frame came over this stream. */
  void heard(PeerStream stream) {
    if (route != stream) {
      synchronized (this) {
        if (stream == dialed || stream == accepted) {
          route = stream;
        }
      }
    }
  }

  /** Whether the stream is with a member of this ensemble, and has not been replaced. */
  synchronized boolean isMember(PeerStream stream) {
    return stream == dialed || stream == accepted;
  }

  synchronized void ended(PeerStream stream) {
    dialed = dialed == stream ? null : dialed;
    accepted = accepted == stream ? null : accepted;
    visitor = visitor == stream ? null : visitor;
    if (route == stream) {
      route = dialed != null ? dialed : accepted;
    }
  }

  /**
   * Runs the action if there is no connection, and returns whether it ran. The action must not
   * block: frames of a later connection are delivered only after it returns.
   */
  synchronized boolean ifUnconnected(Runnable action) {
    boolean none = dialed == null && accepted == null;
    if (none) {
      action.run();
    }
    return none;
  }

  /** Sends keepalives, and ends the streams that have been silent for too long. */
  void beat(NetworkTiming timing) {
    List<PeerStream> streams = members();
    synchronized (this) {
      if (visitor != null) {
        streams.add(visitor);
      }
    }
    for (PeerStream stream : streams) {
      if (!stream.beat(timing)) {
        stream.end(peer + " has been silent for " + timing.silence().toMillis() + " ms");
      }
    }
  }

  PeerState state(Optional<String> failure) {
    List<PeerStream> streams = members();
    long now = System.nanoTime();
    return new PeerState(
        reach(),
        dropped.sum(),
        streams.stream().mapToLong(PeerStream::bytesWaiting).sum(),
        failure,
        streams.stream().map(it -> it.silentFor(now)).min(naturalOrder()),
        streams.stream()
            .map(it -> it.delay().roundTrip())
            .min(naturalOrder())
            .orElse(Duration.ZERO),
        streams.stream()
            .map(it -> it.delay().latest(now))
            .max(naturalOrder())
            .orElse(Duration.ZERO),
        foreignAt.map(at -> Duration.ofNanos(Math.max(0, now - at))));
  }

  synchronized PeerState.Reach reach() {
    if (dialed != null) {
      return accepted != null ? PeerState.Reach.BOTH : PeerState.Reach.DIALED;
    }
    return accepted != null ? PeerState.Reach.ACCEPTED : PeerState.Reach.NONE;
  }

  void end(String why) {
    List<PeerStream> streams = members();
    synchronized (this) {
      if (visitor != null) {
        streams.add(visitor);
      }
    }
    streams.forEach(stream -> stream.end(why));
  }

  private synchronized List<PeerStream> members() {
    List<PeerStream> streams = new ArrayList<>();
    if (dialed != null) {
      streams.add(dialed);
    }
    if (accepted != null) {
      streams.add(accepted);
    }
    return streams;
  }

  private void joined(PeerStream stream, @Nullable PeerStream before) {
    if (route == null || route == before) {
      route = stream;
    }
  }

  private static void replace(@Nullable PeerStream before) {
    if (before != null) {
      before.end("it was replaced by a newer connection");
    }
  }
}
