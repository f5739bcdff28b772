package io.registrar.internal.elector.storage;

import io.registrar.internal.elector.follow.CachedValue;
import io.registrar.internal.elector.follow.CachedValue.Reading;
import io.registrar.internal.registrar.calls.CallSite;
import io.registrar.internal.registrar.calls.ForeignCalls;
import io.registrar.record.MasterInfo;
import io.registrar.spi.Candidate;
import io.registrar.spi.Election;
import io.registrar.spi.Leadership;
import io.registrar.spi.MembershipAdmin;
import io.registrar.spi.MembershipAdmin.MemberReport;
import io.registrar.spi.StorageException;
import io.registrar.spi.Succession;
import io.registrar.spi.UnavailableException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Predicate;

/** Who this master is in the election of its current storage, and who leads there. Thread-safe. */
public final class Candidates {
  /** The leader is cached for this long, so that concurrent callers share one query. */
  private static final Duration LEADER_AGE = Duration.ofMillis(250);

  private static final Duration LEADER_WITHIN = Duration.ofSeconds(5);

  /** While callers keep asking, an answer is never older than its own query and the next. */
  private static final Duration LEADER_FORGOTTEN = LEADER_WITHIN.multipliedBy(2);

  private final CurrentStorage storage;
  private final ForeignCalls calls;
  private final Object announcing = new Object();
  private final CachedValue<Optional<Candidate>> leader =
      new CachedValue<>(this::queryLeader, LEADER_AGE);

  /** The address that operators see; empty if it is the one in {@link #self}. */
  private volatile Optional<String> shownAs = Optional.empty();

  /** When this master has last won the election, by {@link System#nanoTime}. */
  private volatile OptionalLong wonAt = OptionalLong.empty();

  public Candidates(CurrentStorage storage, ForeignCalls calls) {
    this.storage = storage;
    this.calls = calls;
  }

  /** This master, as it stands for election. */
  public Candidate self() {
    MasterInfo master = storage.placement().options().master();
    return new Candidate(master.id(), master.address());
  }

  /** This master, as operators see it. */
  private Candidate shown() {
    return new Candidate(self().id(), shownAs.orElse(self().address()));
  }

  public void showAs(String address) {
    shownAs = Optional.of(address);
    announce();
  }

  public void announce() {
    synchronized (announcing) {
      storage
          .election()
          .ifPresent(election -> calls.run(CallSite.ELECTION, () -> election.announce(shown())));
    }
  }

  /** This master's address, or its id if it has none. */
  public String name() {
    return self().address().isEmpty() ? self().id() : self().address();
  }

  public Optional<Leadership> campaign(Election election, Duration round) throws StorageException {
    Optional<Leadership> won =
        calls.make(CallSite.ELECTION, round, () -> election.campaign(self(), round));
    if (won.isPresent()) {
      wonAt = OptionalLong.of(System.nanoTime());
    }
    return won;
  }

  /**
   * The leader, if it is another master. Ignores an unexpired lease left by an earlier process at
   * this master's address.
   *
   * <p>While the storage keeps one caller waiting again after a failure, the others get its last
   * answer. It may stall for this master alone, which can then still forward to the leader.
   */
  public Optional<Candidate> leader() throws UnavailableException {
    return leader.hasFailed() ? anotherIn(leader.get()) : recentLeader();
  }

  /** As {@link #leader}, but never from an old answer. */
  public Optional<Candidate> recentLeader() throws UnavailableException {
    return anotherIn(leader.getNoOlderThan(LEADER_FORGOTTEN, LEADER_WITHIN));
  }

  private Optional<Candidate> anotherIn(Reading<Optional<Candidate>> found) {
    // Whoever led before this master's own term does not lead now.
    boolean isOver = wonAt.stream().anyMatch(won -> found.begun() - won < 0);
    return found.value().filter(one -> !isOver && !isSelf(one));
  }

  private boolean isSelf(Candidate one) {
    Candidate self = self();
    boolean sameAddress = !self.address().isEmpty() && one.address().equals(self.address());
    return one.id().equals(self.id()) || sameAddress;
  }

  private Optional<Candidate> queryLeader() throws StorageException {
    Optional<Election> election =
        storage
            .open()
            .orElseThrow(() -> new UnavailableException("the storage is not open"))
            .election();
    return election.isPresent() ? leaderOf(election.get()) : Optional.empty();
  }

  /** Asks now, and may name this master. */
  public Optional<Candidate> leaderOf(Election election) throws StorageException {
    return calls.make(CallSite.ELECTION, LEADER_WITHIN, () -> election.leader(LEADER_WITHIN));
  }

  /**
   * False if most of the storage's voters are silent, which its election does not report. May block
   * briefly.
   */
  public boolean couldElect() {
    List<MemberReport> voters =
        storage.members().stream()
            .flatMap(all -> all.members().stream())
            .filter(it -> it.role() != MembershipAdmin.Role.LEARNER)
            .toList();
    long silent =
        voters.stream()
            .flatMap(it -> it.health().stream())
            .filter(it -> it.state() == MembershipAdmin.State.SILENT)
            .count();
    return silent == 0 || 2 * silent < voters.size();
  }

  /** Whether the local replica votes; empty if the storage has no members. May block briefly. */
  private Optional<Boolean> votes() {
    return storage.open().flatMap(open -> open.members().map(all -> votes(open, all)));
  }

  private boolean votes(OpenStorage open, MembershipAdmin all) {
    Optional<String> address = Optional.of(shown().address());
    Optional<Succession> told = open.election().flatMap(Election::succession);
    Predicate<MemberReport> isOwn =
        told.isPresent()
            ? member -> member.id() == told.get().member()
            : member -> member.master().equals(address);
    return all.members().stream().filter(isOwn).allMatch(Succession::votesAndKeepsUp);
  }

  /** Keeps the copy current, if there is an election whose winner could change it. */
  public void keepWarm() {
    if (storage.election().isPresent()) {
      storage.copy.standBy(this::votes);
    }
  }
}
