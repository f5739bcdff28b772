package io.registrar.log.registry;

import io.registrar.log.paxos.Bytes;
import io.registrar.log.paxos.MemberId;
import java.time.Duration;
import java.util.Collection;
import java.util.function.BiConsumer;
import java.util.function.Supplier;

/**
 * A leader's word about who is to be elected next: the candidates of all other members stand back
 * for a moment. It may be lost, and then whoever comes first is elected. Thread-safe.
 */
final class LeadershipTransfer {
  /** What a leader that hands over may take to commit what is queued, and an election after it. */
  private static final long STANDS_BACK_NANOS = Duration.ofSeconds(10).toNanos();

  /** Notes about other matters begin with other numbers. */
  private static final byte KIND = 3;

  /** The kind, what no other note takes for the length of a text, and the member's number. */
  private static final int LENGTH = 5;

  private final MemberId self;
  private final Supplier<Collection<MemberId>> others;
  private final BiConsumer<MemberId, byte[]> send;
  private volatile boolean standsBack;
  private volatile long since;

  LeadershipTransfer(
      MemberId self, Supplier<Collection<MemberId>> others, BiConsumer<MemberId, byte[]> send) {
    this.self = self;
    this.others = others;
    this.send = send;
  }

  /** Tells all others that this member is next. */
  void name(MemberId next) {
    byte[] note = {KIND, (byte) 0xFF, (byte) 0xFF, (byte) (next.value() >> 8), (byte) next.value()};
    others.get().forEach(member -> send.accept(member, note));
  }

  /** A note has come; whether another member is to be elected from now on. */
  boolean noted(Bytes note) {
    boolean ours = note.size() == LENGTH && note.at(0) == KIND;
    if (ours) {
      int next = (note.at(3) & 0xFF) << 8 | note.at(4) & 0xFF;
      since = System.nanoTime();
      standsBack = next != self.value();
    }
    return ours && standsBack;
  }

  /** Whether the lead is another one's to take, for now. */
  boolean isForAnother() {
    return standsBack && System.nanoTime() - since < STANDS_BACK_NANOS;
  }
}
