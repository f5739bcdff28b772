package io.registrar.log.registry;

import io.registrar.log.internal.port.LogMember;
import io.registrar.log.paxos.Bytes;
import io.registrar.log.paxos.MemberId;
import io.registrar.log.replica.ReplicaEndedException;
import java.time.Duration;
import java.util.Collection;
import java.util.OptionalLong;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * Lets a leader designate its successor: all other members briefly stop campaigning, for as long as
 * they hear from it. The note may be lost, in which case the first candidate wins. Thread-safe.
 */
final class LeadershipTransfer {
  /** Long enough for the outgoing leader to commit its queue, and for the next election. */
  private static final long YIELD_NANOS = Duration.ofSeconds(10).toNanos();

  /** The kind, two bytes that {@link NoteKind} explains, and the member id. */
  private static final int LENGTH = 5;

  private final MemberId self;
  private final Supplier<Collection<MemberId>> others;
  private final BiConsumer<MemberId, byte[]> send;
  private final Predicate<MemberId> answers;
  private volatile int successor;
  private volatile boolean yielding;
  private volatile long since;

  LeadershipTransfer(
      MemberId self,
      Supplier<Collection<MemberId>> others,
      BiConsumer<MemberId, byte[]> send,
      Predicate<MemberId> answers) {
    this.self = self;
    this.others = others;
    this.send = send;
    this.answers = answers;
  }

  /** Announces the successor to all other members. */
  void name(MemberId next) {
    byte kind = NoteKind.SUCCESSOR.code();
    byte[] note = {kind, (byte) 0xFF, (byte) 0xFF, (byte) (next.value() >> 8), (byte) next.value()};
    others.get().forEach(member -> send.accept(member, note));
  }

  /** Handles a note, and returns whether it designates another member as successor. */
  boolean onNote(Bytes note) {
    boolean ours = note.size() == LENGTH && NoteKind.SUCCESSOR.matches(note);
    if (ours) {
      successor = (note.at(3) & 0xFF) << 8 | note.at(4) & 0xFF;
      since = System.nanoTime();
      yielding = successor != self.value() && successor > 0;
    }
    return ours && yielding;
  }

  /** Ends the yielding once the successor leads: it may resign before the time is up. */
  void leads(MemberId leader) {
    if (leader.value() == successor) {
      yielding = false;
    }
  }

  /** Campaigns for the lease, unless a successor is named before it is won. */
  OptionalLong campaign(LogMember log, long nanos)
      throws InterruptedException, ReplicaEndedException {
    OptionalLong lease = shouldYield() ? OptionalLong.empty() : log.campaign(nanos);
    // A note that came just before the campaign found nothing to withdraw.
    if (lease.isPresent() && shouldYield()) {
      log.resign();
      return OptionalLong.empty();
    }
    return lease;
  }

  /** Whether this member should currently leave the election to a designated successor. */
  boolean shouldYield() {
    return yielding
        && System.nanoTime() - since < YIELD_NANOS
        && answers.test(new MemberId(successor));
  }
}
