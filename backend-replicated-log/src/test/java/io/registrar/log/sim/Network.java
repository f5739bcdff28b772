package io.registrar.log.sim;

import io.registrar.log.paxos.Bytes;
import java.util.ArrayList;
import java.util.List;

/**
 * Messages on their way, as encoded bytes. Every directed link loses, delays and doubles for
 * itself; a link may be cut, or stashed: then what is sent over it is kept, through elections and
 * recoveries, until it is released.
 */
final class Network {
  /** Takes what arrives. */
  interface Receiver {
    void receive(int from, int to, Bytes message);
  }

  /** Makes a rival of a process: {@code detail} says when, and for how long it is not heard. */
  interface Rivalry {
    void rise(int process, long detail);
  }

  /** Links are numbered {@code from * SPAN + to}, so that a set of them is one long. */
  static final int SPAN = 8;

  /** What a network holds back at most: each that arrives is answered, within one sync perhaps. */
  private static final int MOST_STASHED = 1_000;

  private record Kept(int from, int to, long life, SimPacket packet, long disk) {}

  private final Schedule schedule;
  private final FaultSource faultSource;
  private final Tally tally;
  private final Receiver receiver;
  private final Rivalry rivalry;
  private final long seed;
  private final long[] ordinals = new long[SPAN * SPAN];
  private final long[] lives = new long[SPAN];
  private final long[] disks = new long[SPAN];
  private final List<Kept> stash = new ArrayList<>();
  private final StaleAnswers staleAnswers = new StaleAnswers();
  private long cut;
  private long cuts;
  private long stashing;

  Network(
      long seed,
      Schedule schedule,
      FaultSource faultSource,
      Tally tally,
      Receiver receiver,
      Rivalry rivalry) {
    this.seed = seed;
    this.schedule = schedule;
    this.faultSource = faultSource;
    this.tally = tally;
    this.receiver = receiver;
    this.rivalry = rivalry;
  }

  static long link(int from, int to) {
    return 1L << (from * SPAN + to);
  }

  void send(int from, int to, SimPacket packet) {
    long ordinal = ordinals[from * SPAN + to]++;
    staleAnswers.sent(from, to, packet);
    MessageFault fault = faultSource.message(from, to, ordinal, packet.traffic());
    if (fault.kind() == MessageFault.Kind.CUT) {
      tally.count("ambush");
      cutForAWhile(
          fault.detail(),
          5 + Math.floorMod(RandomStream.mix(seed, from * SPAN + to, ordinal, 5), 300));
    }
    if (fault.kind() == MessageFault.Kind.RIVAL) {
      rivalry.rise(to, fault.detail());
    }
    if ((cut & link(from, to)) != 0) {
      tally.count("cut off");
      return;
    }
    if ((stashing & link(from, to)) != 0 && stash.size() >= MOST_STASHED) {
      tally.count("lost");
      return;
    }
    Kept sent = new Kept(from, to, lives[to], packet, disks[from]);
    if ((stashing & link(from, to)) != 0) {
      tally.count("stashed");
      stash.add(sent);
      return;
    }
    long plain = 1 + Math.floorMod(RandomStream.mix(seed, from * SPAN + to, ordinal, 3), 4);
    switch (fault.kind()) {
      case LOST -> tally.count("lost");
      case PLAIN, CUT, RIVAL -> arrive(plain, sent);
      case LATE -> {
        tally.count("late");
        arrive(plain + fault.detail(), sent);
      }
      case TWICE -> {
        tally.count("twice");
        arrive(plain, sent);
        arrive(plain + fault.detail(), sent);
      }
      case STALE -> {
        tally.count("stale");
        staleAnswers.keep(from, to, packet, fault.detail(), () -> arrive(plain, sent));
      }
    }
  }

  private void arrive(long millis, Kept sent) {
    schedule.after(
        millis,
        () -> {
          boolean dead =
              sent.packet().traffic() == FaultSource.Traffic.FOUNDING
                  && sent.disk() != disks[sent.from()];
          if (sent.life() == lives[sent.to()] && !dead) {
            receiver.receive(sent.from(), sent.to(), sent.packet().frame());
          }
        });
  }

  /**
   * Another machine takes this one's place, or an earlier copy its disk's: what is under way to the
   * former one does not come to it, however late it is. Nobody who sent that can have seen what the
   * copy lacks. To a process that is started again where it was, it does come.
   */
  void replace(int process) {
    lives[process]++;
  }

  /**
   * The disk of a process is lost, and with it the founding records that are under way from there.
   * Whoever held one of them beside one that has begun would wait for ever, and rightly: nobody can
   * know that its founder is no more.
   */
  void forgetFoundings(int process) {
    disks[process]++;
  }

  /** Cuts exactly these links and no others. */
  void cut(long links) {
    cut = links;
    cuts++;
  }

  void cutForAWhile(long links, long millis) {
    cut(links);
    long mine = cuts;
    schedule.after(
        millis,
        () -> {
          if (cuts == mine) {
            cut(0);
          }
        });
  }

  boolean isCut(int from, int to) {
    return (cut & link(from, to)) != 0;
  }

  void stash(long links) {
    stashing = links;
  }

  void release() {
    stashing = 0;
    for (Kept kept : stash) {
      arrive(1 + Math.floorMod(kept.packet().frame().size(), 5), kept);
    }
    stash.clear();
  }
}
