package io.registrar.log.scenario;

import io.registrar.log.internal.consensus.message.Envelope;
import io.registrar.log.internal.consensus.message.EnvelopeCodec;
import io.registrar.log.internal.consensus.step.Output;
import io.registrar.log.internal.consensus.wire.MalformedException;
import io.registrar.log.paxos.Bytes;
import io.registrar.log.paxos.MemberId;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;

/** A network of encoded messages, which go nowhere until a scenario says so. */
final class Wire {
  /** A message in flight. */
  record Flying(Site sender, MemberId to, Optional<Site> process, Bytes frame) {
    MemberId from() {
      return sender.id();
    }

    Envelope envelope() {
      try {
        return EnvelopeCodec.decode(frame);
      } catch (MalformedException broken) {
        throw new IllegalStateException("a message that was sent cannot be read", broken);
      }
    }

    String kind() {
      return Render.kind(envelope().message());
    }

    @Override
    public String toString() {
      return from() + " -> " + to + " " + Render.message(envelope().message());
    }
  }

  private final List<Flying> flying = new ArrayList<>();
  private final List<Flying> stashed = new ArrayList<>();
  private final Set<String> cut = new TreeSet<>();

  void send(Site sender, Output.Outgoing outgoing) {
    if (!cut.contains(sender.id() + ">" + outgoing.to())) {
      flying.add(
          new Flying(sender, outgoing.to(), sender.heardLast(outgoing.to()), outgoing.frame()));
    }
  }

  /** What is sent this way from now on is lost. */
  void cut(MemberId from, MemberId to) {
    cut.add(from + ">" + to);
    flying.removeIf(message -> message.from().equals(from) && message.to().equals(to));
  }

  void heal() {
    cut.clear();
  }

  /** Removes and returns the first matching message. */
  Optional<Flying> take(Predicate<Flying> which) {
    for (Iterator<Flying> all = flying.iterator(); all.hasNext(); ) {
      Flying next = all.next();
      if (which.test(next)) {
        all.remove();
        return Optional.of(next);
      }
    }
    return Optional.empty();
  }

  List<Flying> peek(Predicate<Flying> which) {
    return flying.stream().filter(which).toList();
  }

  /** Removes and returns the matching messages. */
  List<Flying> takeAll(Predicate<Flying> which) {
    List<Flying> taken = peek(which);
    flying.removeIf(which);
    return taken;
  }

  int drop(Predicate<Flying> which) {
    return takeAll(which).size();
  }

  /** Holds the matching messages back until {@link #unstash}. */
  List<Flying> stash(Predicate<Flying> which) {
    List<Flying> kept = takeAll(which);
    stashed.addAll(kept);
    return kept;
  }

  /** Releases the oldest of the messages that were held back. */
  List<Flying> unstash(int most) {
    List<Flying> oldest = stashed.subList(0, Math.min(most, stashed.size()));
    List<Flying> freed = List.copyOf(oldest);
    oldest.clear();
    return freed;
  }
}
