package io.registrar.leader;

import io.registrar.RegistrarOptions;
import io.registrar.internal.StorageLocation;
import io.registrar.internal.Succession;
import io.registrar.internal.calls.CallVerdict;
import io.registrar.internal.calls.CallWatcher;
import io.registrar.internal.calls.ForeignCalls;
import io.registrar.internal.calls.Place;
import io.registrar.internal.follow.CachedValue;
import io.registrar.internal.follow.LocalCopy;
import io.registrar.internal.standing.Standing;
import io.registrar.internal.standing.StandingCell;
import io.registrar.internal.standing.StandingEvent;
import io.registrar.internal.standing.Trouble;
import io.registrar.internal.witness.WitnessDirectory;
import io.registrar.leader.internal.ElectorView;
import io.registrar.leader.internal.PendingRepair;
import io.registrar.leader.internal.Placement;
import io.registrar.leader.internal.Terms;
import io.registrar.leader.internal.crash.CrashAddress;
import io.registrar.leader.internal.crash.CrashDetection;
import io.registrar.record.MasterInfo;
import io.registrar.spi.Candidate;
import io.registrar.spi.Election;
import io.registrar.spi.MembershipAdmin;
import io.registrar.spi.MembershipAdmin.MemberReport;
import io.registrar.spi.Storage;
import io.registrar.spi.StorageException;
import io.registrar.spi.UnavailableException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** What an elector's threads share: who this master is, its storage and its copy. Thread-safe. */
final class ElectorState implements ElectorView {
  /** The leader is cached for this long, so that concurrent callers share one query. */
  private static final Duration LEADER_AGE = Duration.ofMillis(250);

  private static final Duration LEADER_WITHIN = Duration.ofSeconds(5);

  /** The contract sets no time limit for closing a storage. The built-in ones need less. */
  private static final Duration CLOSES_WITHIN = Duration.ofSeconds(10);

  final ForeignCalls calls;
  final Observers observers;
  final HealthMonitor monitor;
  final LateRuns lateRuns;
  final OtherApplication otherApplication;
  final List<Supplier<Optional<String>>> addedWarnings = new CopyOnWriteArrayList<>();
  final StandingCell standingCell;
  final WitnessDirectory workDirectory = new WitnessDirectory();
  private final LocalCopy copy;
  private final boolean neverLeads;
  private final Object announcing = new Object();
  private final Terms terms = new Terms();
  private final PendingRepair repair = new PendingRepair();
  private final CachedValue<Optional<Candidate>> leader =
      new CachedValue<>(this::queryLeader, LEADER_AGE);

  /** Those who {@link #follow} this state. {@link #changed} runs them on its caller's thread. */
  private final List<Runnable> listeners = new CopyOnWriteArrayList<>();

  /** By type, the one instance that all callers of {@link #shared(Class, Supplier)} get. */
  private final Map<Class<?>, Object> shared = new ConcurrentHashMap<>();

  private final CompletableFuture<Void> closing = new CompletableFuture<>();
  private volatile Placement placement;

  /** The storage that was last put to use, even if it is closed now; empty before the first. */
  private volatile Optional<Storage> lastStorage = Optional.empty();

  /** The address that operators see; empty if it is the one in {@link #self}. */
  private volatile Optional<String> shownAs = Optional.empty();

  /** Null while no storage is open. It changes only under this object's lock. */
  private volatile @Nullable OpenStorage storage;

  /** True once no storage may be put to use any more. Guarded by this. */
  private boolean closed;

  ElectorState(StorageSource source, ElectorSettings settings) {
    placement = new Placement(StorageLocation.of(source), settings.registrar());
    standingCell =
        new StandingCell(new Standing.Rules(settings.copyAge(), settings.awaitsRepair()));
    RegistrarOptions options = settings.registrar();
    var limits = new CallVerdict.Limits(options.storeTimeout(), options.operationLimit());
    calls = new ForeignCalls(new CallWatcher(limits, this::stage));
    neverLeads = settings.neverLeads();
    observers = new Observers(calls);
    copy = new LocalCopy(standingCell, workDirectory);
    otherApplication = new OtherApplication(settings.registrar().master(), copy);
    lateRuns = new LateRuns(settings.lateRunLimit());
    addedWarnings.add(lateRuns::trouble);
    FileChecks files =
        new FileChecks(workDirectory, () -> storage().map(OpenStorage::storage), calls);
    monitor = new HealthMonitor(calls.watcher, lateRuns, options.storeTimeout(), files);
    standingCell.completeWith(reported -> monitor.complete(withCopy(reported)));
    observers.add(settings.registrar().observer());
  }

  private CallVerdict.Stage stage() {
    return switch (standingCell.phase()) {
      case STANDING_BY, ENDED -> CallVerdict.Stage.STANDBY;
      case TAKING_OVER -> CallVerdict.Stage.TAKEOVER;
      case LEADING, STEPPING_DOWN -> CallVerdict.Stage.TERM;
    };
  }

  /** Sets this master's address, before the storage is first opened. */
  @SuppressWarnings("deprecation") // deprecated for embedders, because the elector does it here
  void listensAt(String address) {
    placement = new Placement(placement.location(), placement.options().listeningAt(address));
    standingCell.report(StandingEvent.Step.ADDRESS_KNOWN);
  }

  /** This master, as it stands for election. */
  Candidate self() {
    MasterInfo master = placement.options().master();
    return new Candidate(master.id(), master.address());
  }

  /** This master, as operators see it. */
  Candidate shown() {
    return new Candidate(self().id(), shownAs.orElse(self().address()));
  }

  @Override
  public void showAs(String address) {
    shownAs = Optional.of(address);
    announce();
  }

  void announce() {
    synchronized (announcing) {
      election().ifPresent(election -> calls.run(Place.ELECTION, () -> election.announce(shown())));
    }
  }

  /**
   * Takes ownership of a storage, in place of any other.
   *
   * @return the storage that the caller must close: the former one, or the new one after shutdown
   */
  Optional<OpenStorage> use(StorageSource source, OpenStorage next) {
    Optional<OpenStorage> unused;
    synchronized (this) {
      if (closed) {
        return Optional.of(next);
      }
      unused = storage();
      placement = new Placement(StorageLocation.of(source), next.options());
      copy.attach(next.storage(), copy.setup(next.options(), observers, calls));
      calls.watcher.beginPeriod();
      lastStorage = Optional.of(next.storage());
      storage = next;
      standingCell.report(new StandingEvent.StorageOpened(next.members().isPresent()));
    }
    changed();
    return unused;
  }

  /** The storage, if it is open. */
  Optional<OpenStorage> storage() {
    return Optional.ofNullable(storage);
  }

  /** The election, if the storage is open and has one. */
  Optional<Election> election() {
    return storage().flatMap(OpenStorage::election);
  }

  /** Starts this master's crash detection, which the caller closes. */
  CrashDetection detectCrashes(CrashAddress address) {
    return CrashDetection.start(
        address, self().id(), () -> copy.last().map(it -> it.registry().records()), this::election);
  }

  /** Closes the storage, which may be reopened later. */
  void closeStorage() {
    Optional<OpenStorage> last;
    synchronized (this) {
      last = storage();
      storage = null;
    }
    // Close outside the lock, because closing takes seconds if the engine hangs.
    last.ifPresent(open -> copy.detach(() -> calls.run(Place.STORAGE, CLOSES_WITHIN, open::close)));
  }

  /** Closes the storage permanently. */
  void close() {
    closing.complete(null);
    synchronized (this) {
      closed = true;
    }
    copy.close();
    try {
      closeStorage();
    } finally {
      monitor.close();
      workDirectory.close();
    }
  }

  /**
   * The leader, if it is another master. Ignores an unexpired lease left by an earlier process at
   * this master's address.
   */
  Optional<Candidate> leader() throws UnavailableException {
    return leader.get().value().filter(one -> !isSelf(one));
  }

  private boolean isSelf(Candidate one) {
    Candidate self = self();
    boolean sameAddress = !self.address().isEmpty() && one.address().equals(self.address());
    return one.id().equals(self.id()) || sameAddress;
  }

  private Optional<Candidate> queryLeader() throws StorageException {
    Optional<Election> election =
        storage().orElseThrow(() -> new UnavailableException("the storage is not open")).election();
    return election.isPresent()
        ? calls.make(Place.ELECTION, LEADER_WITHIN, () -> election.get().leader(LEADER_WITHIN))
        : Optional.empty();
  }

  /** Whether the local replica votes; empty if the storage has no members. May block briefly. */
  Optional<Boolean> votes() {
    return storage().flatMap(open -> open.members().map(all -> votes(open, all)));
  }

  private boolean votes(OpenStorage open, MembershipAdmin all) {
    Optional<String> address = Optional.of(shown().address());
    Predicate<MemberReport> isOwn =
        open.election().orElse(null) instanceof Succession told
            ? member -> member.id() == told.member()
            : member -> member.master().equals(address);
    return all.members().stream().filter(isOwn).allMatch(Succession::votesAndKeepsUp);
  }

  /** Keeps the copy current, if there is an election whose winner could change it. */
  void keepWarm() {
    if (election().isPresent()) {
      copy.standBy(this::votes);
    }
  }

  @Override
  public Standing standing() {
    return standingCell.get();
  }

  /** Adds the copy's version and age on demand, because they change too often to be reported. */
  private Standing withCopy(Standing reported) {
    return reported.phase() == Standing.Phase.LEADING
        ? reported
        : copy.inspect(placement.options().master()).map(reported::after).orElse(reported);
  }

  List<String> warnings() {
    return Stream.of(
            otherApplication.warning().stream(),
            calls.watcher.warnings().stream(),
            addedWarnings.stream().flatMap(source -> source.get().stream()))
        .flatMap(warnings -> warnings)
        .toList();
  }

  LeaderHealth health() {
    Standing now = askedStanding();
    LeaderHealth.State shown =
        switch (now.phase()) {
          case LEADING -> LeaderHealth.State.LEADING;
          case ENDED -> LeaderHealth.State.ENDED;
          case STANDING_BY, TAKING_OVER, STEPPING_DOWN -> LeaderHealth.State.STANDING_BY;
        };
    return new LeaderHealth(shown, now.trouble().map(Trouble::words).orElse(""));
  }

  /** Why listeners get no changes; empty if they do. */
  String whyStale() {
    return askedStanding().againstFollowing().map(Trouble::words).orElse("");
  }

  /** Also refreshes the copy, because a storage without a feed is read only on demand. */
  private Standing askedStanding() {
    Standing now = standing();
    if (now.againstServing().isEmpty()) {
      copy.refresh(Duration.ZERO);
    }
    return now;
  }

  void changed() {
    listeners.forEach(Runnable::run);
  }

  @Override
  public Runnable follow(Runnable listener) {
    listeners.add(listener);
    listener.run();
    return () -> listeners.remove(listener);
  }

  @Override
  public Placement placement() {
    return placement;
  }

  @Override
  public Optional<Storage> lastStorage() {
    return lastStorage;
  }

  @Override
  public boolean neverLeads() {
    return neverLeads;
  }

  @Override
  public LocalCopy copy() {
    return copy;
  }

  @Override
  public PendingRepair repair() {
    return repair;
  }

  @Override
  public Terms terms() {
    return terms;
  }

  @Override
  public CompletableFuture<Void> closing() {
    return closing;
  }

  @Override
  public <T> T shared(Class<T> type, Supplier<T> first) {
    return type.cast(shared.computeIfAbsent(type, absent -> first.get()));
  }
}
