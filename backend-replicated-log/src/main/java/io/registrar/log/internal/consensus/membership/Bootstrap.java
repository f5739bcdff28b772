package io.registrar.log.internal.consensus.membership;

import io.registrar.log.internal.consensus.message.Envelope;
import io.registrar.log.internal.consensus.message.Message;
import io.registrar.log.internal.consensus.model.BootstrapRecord;
import io.registrar.log.internal.consensus.model.DurableRecord;
import io.registrar.log.internal.consensus.replication.Acceptor;
import io.registrar.log.internal.consensus.state.EntryRules;
import io.registrar.log.internal.consensus.state.ReplicaContext;
import io.registrar.log.internal.consensus.step.Delivery;
import io.registrar.log.paxos.EnsembleId;
import io.registrar.log.paxos.Footing;
import io.registrar.log.paxos.Incarnation;
import io.registrar.log.paxos.Member;
import io.registrar.log.paxos.MemberId;
import io.registrar.log.paxos.Membership;
import io.registrar.log.paxos.Phase;
import io.registrar.log.paxos.Position;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Begins an ensemble where there is none (auto-initialisation).
 *
 * <ol>
 *   <li>The member with the lowest id alone proposes founding records, each under a higher attempt
 *       than any that it has been told of; a record names every member with its incarnation.
 *   <li>A member without a log holds a record, synced, before it says so, and never goes back to a
 *       lower attempt, unless a member that votes shows that it has begun, and the record that is
 *       left never will: it names that voter, or its founder has joined another ensemble.
 *   <li>Votes begin once somebody has seen that all hold the same record; so at most one record has
 *       ever been held by all, and every later one is refused by a voter.
 *   <li>Whoever has lost a log founds nothing.
 *   <li>The founder listens for a gossip period first; and nobody proposes or holds a record who
 *       was shown another log by a member lately. A place may be answered for by two processes, one
 *       of them empty: whoever has forgotten an ensemble must hear of it from the other. A record
 *       that named this replica, and that it has left for a later one, is not forgotten.
 * </ol>
 */
public final class Bootstrap {
  private static final long MOST_ATTEMPTS = Long.MAX_VALUE / 2;

  private record Seen(Incarnation incarnation, long attempt) {}

  private final ReplicaContext context;
  private final Acceptor acceptor;
  private final SortedMap<MemberId, Seen> seen = new TreeMap<>();
  private final SortedMap<MemberId, EnsembleId> holders = new TreeMap<>();
  private @Nullable BootstrapRecord held;
  private @Nullable BootstrapRecord begun;
  private boolean contested;
  private boolean deserted;
  private long freeFrom;
  private long again;

  public Bootstrap(ReplicaContext context, Acceptor acceptor) {
    this.context = context;
    this.acceptor = acceptor;
    // A replica that is alone has nobody to listen to.
    this.again = context.config.members().size() == 1 ? 0 : context.timing().retry();
  }

  public void restore(Optional<BootstrapRecord> wasHeld, Optional<BootstrapRecord> wasBegun) {
    held = wasHeld.orElse(null);
    begun = wasBegun.orElse(null);
  }

  public Optional<BootstrapRecord> held() {
    return Optional.ofNullable(held);
  }

  public Optional<BootstrapRecord> begun() {
    return Optional.ofNullable(begun);
  }

  long attempt() {
    return held == null ? 0 : held.attempt();
  }

  private boolean mayBeFounded() {
    return context.now() >= freeFrom
        && (context.phase() == Phase.EMPTY || context.phase() == Phase.HOLDING);
  }

  private boolean proposes() {
    return mayBeFounded() && context.config.members().first().equals(context.config.self());
  }

  public void onStatus(Message.Status m, Envelope e) {
    boolean empty = m.phase() == Phase.EMPTY || m.phase() == Phase.HOLDING;
    if (empty) {
      see(e.from(), m.attempt());
    }
    boolean another = m.membership().filter(it -> !hasLeft(it)).isPresent() && !isOfHeld(e);
    if (another && isMember(e.from())) {
      freeFrom = context.now() + context.timing().silence();
    }
    deserted = deserted || m.phase() == Phase.LEARNING && isFounderOfHeld(e.from()) && !isOfHeld(e);
    BootstrapRecord record = begun;
    if (empty && record != null && record.membership().names(e.from())) {
      context.send(e.from(), new Message.Begin(record));
    }
  }

  /**
   * A founding record that names this very replica is none that it has forgotten: it holds another
   * one by now, and neither votes under the first nor will, unless somebody shows that it has
   * begun. Whether the later one may begin is for those who hold it to say, as ever.
   */
  private boolean hasLeft(Membership membership) {
    return held != null
        && membership.since().equals(Position.ZERO)
        && membership.names(context.self);
  }

  /** Whether the place of a member has shown itself to be empty under another incarnation. */
  boolean sawEmptyBeside(Member member) {
    Seen shown = seen.get(member.id());
    return shown != null && !shown.incarnation().equals(member.incarnation());
  }

  private boolean isOfHeld(Envelope e) {
    return held().map(BootstrapRecord::ensemble).equals(e.ensemble());
  }

  /** Whether it alone can be the first to begin the record that is held here. */
  private boolean isFounderOfHeld(Member member) {
    return held().map(BootstrapRecord::founder).equals(Optional.of(member));
  }

  private boolean isMember(Member member) {
    return context.config.members().contains(member.id());
  }

  private void see(Member member, long attempt) {
    if (isMember(member) && attempt < MOST_ATTEMPTS) {
      seen.put(member.id(), new Seen(member.incarnation(), attempt));
    }
  }

  public void onFound(Message.Found m, Envelope e) {
    BootstrapRecord offered = m.founding();
    boolean inOrder =
        offered.membership().names(context.self)
            && offered.membership().names(e.from())
            && offered.membership().voters().keySet().equals(context.config.members())
            && e.from().id().equals(context.config.members().first());
    if (mayBeFounded() && inOrder) {
      if (offered.attempt() > attempt()) {
        hold(offered);
      }
      BootstrapRecord now = held;
      if (now != null) {
        context.send(e.from(), new Message.Holding(now.ensemble(), now.attempt()));
      }
    }
  }

  private void hold(BootstrapRecord founding) {
    held = founding;
    deserted = false;
    context.enter(Phase.HOLDING);
    context.journal.write(new DurableRecord.Held(founding));
  }

  public void onHolding(Message.Holding m, Envelope e) {
    BootstrapRecord mine = held;
    if (!proposes() || mine == null) {
      return;
    }
    see(e.from(), m.attempt());
    boolean same = mine.ensemble().equals(m.ensemble()) && mine.attempt() == m.attempt();
    // The founder before this incarnation had come as far: nobody leaves one record for its equal.
    contested = contested || !same && mine.attempt() == m.attempt();
    if (same && mine.membership().names(e.from())) {
      holders.put(e.from().id(), m.ensemble());
    }
  }

  /** A voter shows that a record has begun. */
  public void onBegin(Message.Begin m, Envelope e) {
    BootstrapRecord mine = held;
    BootstrapRecord shown = m.founding();
    if (context.phase() != Phase.HOLDING
        || mine == null
        || !shown.membership().names(context.self)) {
      return;
    }
    if (shown.attempt() > mine.attempt()) {
      // It began because this very incarnation held it, too, and nobody goes back by itself.
      context.startAnew(Delivery.StartAnew.Cause.SET_BACK);
      return;
    }
    boolean comesToNothing = deserted || mine.membership().names(e.from());
    boolean goesBack = shown.attempt() < mine.attempt() && comesToNothing;
    if (shown.equals(mine) || goesBack) {
      begin(shown);
    }
  }

  /** Somebody has been met who votes, or has voted, in the ensemble that is held here. */
  void beginHeld() {
    held().ifPresent(this::begin);
  }

  private void begin(BootstrapRecord founding) {
    begun = founding;
    held = null;
    context.journal.write(new DurableRecord.Begun(founding));
    context.belongTo(founding.ensemble());
    Footing footing = founding.footing();
    context.log.standOn(footing, new EntryRules(founding.base()), Position.ZERO, Optional.empty());
    acceptor.found();
  }

  /** Proposes a record, asks again who holds it, and begins it when all do. */
  public void makeProgress() {
    if (!proposes()) {
      return;
    }
    see(context.self, attempt());
    BootstrapRecord mine = held;
    if (mine != null) {
      holders.put(context.config.self(), mine.ensemble());
    }
    if (mine != null && fits(mine) && holders.keySet().containsAll(context.config.members())) {
      begin(mine);
      announce(new Message.Begin(mine));
    } else if (context.now() >= again && seen.keySet().containsAll(context.config.members())) {
      again = context.now() + context.timing().retry();
      announce(new Message.Found(mine != null && fits(mine) ? mine : renew()));
    }
  }

  private BootstrapRecord renew() {
    BootstrapRecord next = draw();
    hold(next);
    holders.clear();
    contested = false;
    return next;
  }

  /** Whether a record still names everybody as they are, and nobody holds a later or equal one. */
  private boolean fits(BootstrapRecord founding) {
    if (contested) {
      return false;
    }
    for (Map.Entry<MemberId, Seen> member : seen.entrySet()) {
      Member named = new Member(member.getKey(), member.getValue().incarnation());
      boolean later = member.getValue().attempt() > founding.attempt();
      if (later || !founding.membership().names(named)) {
        return false;
      }
    }
    return true;
  }

  private BootstrapRecord draw() {
    long attempt = seen.values().stream().mapToLong(Seen::attempt).max().orElse(0) + 1;
    EnsembleId ensemble = new EnsembleId(context.entropy.nextLong(), context.entropy.nextLong());
    SortedMap<MemberId, Incarnation> voters = new TreeMap<>();
    seen.forEach((id, member) -> voters.put(id, member.incarnation()));
    return new BootstrapRecord(ensemble, attempt, new Membership(Position.ZERO, voters));
  }

  private void announce(Message message) {
    context.peers().forEach(peer -> context.send(peer, message));
  }
}
