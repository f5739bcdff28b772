package io.registrar.log.internal.port;

import io.registrar.log.paxos.EnsembleId;
import io.registrar.log.paxos.Member;
import io.registrar.log.paxos.MemberId;
import io.registrar.log.paxos.Position;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** A member's view of its peers, outside the protocol. Safety never depends on it. Thread-safe. */
public interface Peers {
  /** What to do about {@link #ofOtherLogs}. No member can know which log is the one to keep. */
  String OTHER_LOG_ADVICE =
      "each log can have a leader of its own, and the one that leads may lack your records. First"
          + " check that no member's address or work directory is mistyped. Otherwise, another"
          + " log comes from a start on a volume that was not mounted, from 'registrar log recover',"
          + " from a restore or move, or from masters that ran alone. Check the mounts, and compare"
          + " each master's registry, version and number of records in 'registrar status', with all"
          + " masters in --master. Keep the log that has the records you need. Move the other's"
          + " files aside, and delete nothing: see \"Two logs\" in docs/disasters.md";

  /** The address of each member. */
  AddressBook addresses();

  /** Where this member listens; empty if it has no network. */
  Optional<InetSocketAddress> listening();

  /** The other voters and learners. */
  Set<MemberId> known();

  /** Those of {@link #known} that have not shown the newest protocol version. */
  Set<MemberId> onOlderProtocol();

  /** The last position seen of each incarnation, this one included; empty if the time ran out. */
  Map<Member, Position> positions(long nanos) throws InterruptedException;

  /** The time since this incarnation's last message; empty if there was none since startup. */
  Optional<Duration> sinceHeard(EnsembleId ensemble, Member member);

  /**
   * Whether this member is connected, and its process has sent something just now. A live one does
   * so at least twice a second, even while its disk is slow.
   */
  boolean answers(MemberId member);

  /** The members that have lately spoken or answered for another log than this one. */
  List<MemberId> ofOtherLogs(EnsembleId ours);

  /** The time after which a silent member may be gone. */
  Duration silence();

  /**
   * Whether this member knew of no log and no peer when it was opened: it is new, or it has lost
   * all its data and may still be in another log's membership.
   */
  boolean noneKnownAtStart();

  /** Sends bytes to another member's {@link StateMachine#onNote}. They may be lost. */
  void sendNote(MemberId to, byte[] note);

  /** Runs a task each second while the replica runs, if it has a network. */
  void eachSecond(Runnable task);

  /** When this member's certificate expires, if it has one. */
  Optional<Instant> certificateValidUntil();
}
