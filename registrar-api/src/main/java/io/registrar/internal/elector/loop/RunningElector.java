package io.registrar.internal.elector.loop;

import io.registrar.Outcome;
import io.registrar.Principal;
import io.registrar.Progress;
import io.registrar.Registrar;
import io.registrar.RegistrarException;
import io.registrar.RegistrarObserver;
import io.registrar.RegistryMove;
import io.registrar.UnreachableException;
import io.registrar.internal.elector.candidacy.PendingRepair;
import io.registrar.internal.elector.definition.Definition;
import io.registrar.internal.elector.follow.LocalCopy;
import io.registrar.internal.elector.named.CallServer;
import io.registrar.internal.elector.named.Calls;
import io.registrar.internal.elector.named.ProgramVersion;
import io.registrar.internal.elector.settings.ElectorSettings;
import io.registrar.internal.elector.standing.Standing;
import io.registrar.internal.elector.storage.Placement;
import io.registrar.internal.elector.term.Terms;
import io.registrar.internal.elector.view.ElectorView;
import io.registrar.internal.registrar.outcome.SharedFuture;
import io.registrar.internal.registrar.watch.LatestRegistry;
import io.registrar.internal.registrar.watch.Receiver;
import io.registrar.internal.registrar.watch.WatchPosition;
import io.registrar.internal.registrar.watch.WatchedRecords;
import io.registrar.leader.LeaderElector;
import io.registrar.leader.LeaderEnd;
import io.registrar.leader.LeaderHealth;
import io.registrar.leader.LeaderListener;
import io.registrar.leader.NamedOperation;
import io.registrar.leader.RegistryCopy;
import io.registrar.leader.StorageSource;
import io.registrar.record.RecordType;
import io.registrar.record.Registry;
import io.registrar.spi.Candidate;
import io.registrar.spi.MembershipAdmin;
import io.registrar.spi.Storage;
import io.registrar.spi.StorageException;
import io.registrar.spi.UnavailableException;
import io.registrar.watch.Watch;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * The real {@link LeaderElector}: it gives each call to the part whose job that is. Thread-safe.
 */
public final class RunningElector implements ElectorView {
  private final ElectorLoop loop;
  final ElectorState state;
  private final SharedFuture<LeaderEnd> ended;
  private final Map<Class<?>, Object> shared = new ConcurrentHashMap<>();
  private final Calls calls;

  public RunningElector(
      StorageSource source,
      ElectorSettings settings,
      LeaderListener listener,
      Map<String, Definition<?, ?>> operations) {
    this.loop = new ElectorLoop(source, settings, listener).begin();
    this.state = loop.state;
    this.ended = new SharedFuture<>(loop.ended());
    var program =
        new ProgramVersion(
            settings.registrar().migrations(), settings.registrar().types(), operations.values());
    var server = new CallServer(this, operations, program);
    this.calls = new Calls(server, settings.registrar().master().id(), state.closing);
  }

  @Override
  public <I, R> Outcome<R> applyAndWait(
      NamedOperation<I, R> operation, I input, Principal principal, Duration timeout)
      throws RegistrarException, InterruptedException {
    loop.term.requireMayAwaitEnd();
    if (loop.isOwnThread()) {
      throw new IllegalStateException(
          "this callback holds up the election, so it must not wait for a leader; call '"
              + operation
              + "' on another thread");
    }
    if (isCalledByListener() && registrar().isEmpty()) {
      throw new UnreachableException(
          "the call of '"
              + operation
              + "' has changed nothing: the term has ended, and the next may wait for this listener",
          null);
    }
    return calls.apply(operation, input, principal, timeout);
  }

  @Override
  public Calls calls() {
    return calls;
  }

  @Override
  public Registrar awaitLead(Duration timeout) throws UnavailableException, InterruptedException {
    return AwaitedLead.within(timeout, loop);
  }

  @Override
  public Optional<Registrar> registrar() {
    return loop.registrar();
  }

  @Override
  public boolean awaitsAddress() {
    return loop.awaitsAddress();
  }

  @Override
  public LeaderHealth health() {
    return state.monitor.health();
  }

  @Override
  public List<String> warnings() {
    return state.monitor.warnings();
  }

  @Override
  public void warnOf(Supplier<Optional<String>> source) {
    state.monitor.addedWarnings.add(Objects.requireNonNull(source, "source"));
  }

  @Override
  public Watch outOfOrder(String why) {
    return state.monitor.declare(why);
  }

  @Override
  public Optional<Watch> holdLead() {
    return loop.holdLead();
  }

  @Override
  public Optional<Candidate> leader() throws UnavailableException {
    return loop.registrar().isPresent()
        ? Optional.of(state.candidates.self())
        : state.candidates.leader();
  }

  @Override
  public Optional<Candidate> recentLeader() throws UnavailableException {
    return state.candidates.recentLeader();
  }

  @Override
  public Registry current(Duration timeout) throws UnavailableException, InterruptedException {
    return CurrentRead.within(timeout, loop);
  }

  @Override
  public RegistryCopy copy() throws UnavailableException {
    Optional<RegistryCopy> own = loop.registrar().flatMap(leads -> lastCopy());
    return own.isPresent() ? own.get() : copyOf(localCopy().get());
  }

  @Override
  public Optional<RegistryCopy> lastCopy() {
    return localCopy().last().map(this::copyOf);
  }

  @Override
  public <V> Watch watch(RecordType<V> type, Consumer<Watch.Update<V>> listener) {
    return watch(WatchedRecords.of(type), listener);
  }

  @Override
  public <V> Watch watchAfter(
      RecordType<V> type, String position, Consumer<Watch.Event<V>> listener) {
    var seen = WatchPosition.parse(Objects.requireNonNull(position, "position"));
    var receiver = new ResumingReceiver<>(this, seen, listener);
    Supplier<String> trouble = () -> receiver.trouble(state.monitor.whyStale());
    return localCopy().watch(trouble, WatchedRecords.of(type), receiver, state.calls);
  }

  @Override
  public Watch watchAll(Consumer<Watch.Update<byte[]>> listener) {
    return watch(WatchedRecords.ALL, listener);
  }

  @Override
  public Optional<MembershipAdmin> membership() {
    return state.storage.members();
  }

  @Override
  public Map<String, Long> storageGauges() {
    return state.storage.open().map(open -> open.storage().gauges()).orElse(Map.of());
  }

  @Override
  public Watch observe(RegistrarObserver observer) {
    return state.observers.add(observer);
  }

  @Override
  public void resign() {
    loop.term.resign();
  }

  @Override
  public void handOver() {
    loop.term.handOver();
  }

  @Override
  public RegistryMove.Moved move(StorageSource target, RegistryMove.Place place, Progress progress)
      throws StorageException, RegistrarException, InterruptedException {
    return loop.move(target, place, progress);
  }

  @Override
  public void standDown() {
    loop.standDown();
  }

  @Override
  public CompletableFuture<LeaderEnd> ended() {
    return ended.copy();
  }

  @Override
  public void close() {
    loop.close();
  }

  @Override
  public Placement placement() {
    return state.storage.placement();
  }

  @Override
  public Optional<Storage> lastStorage() {
    return state.storage.last();
  }

  @Override
  public Standing standing() {
    return state.standing();
  }

  @Override
  public boolean neverLeads() {
    return state.neverLeads;
  }

  @Override
  public LocalCopy localCopy() {
    return state.storage.copy;
  }

  @Override
  public Terms terms() {
    return state.terms;
  }

  @Override
  public PendingRepair repair() {
    return state.repair;
  }

  @Override
  public void showAs(String address) {
    state.candidates.showAs(address);
  }

  @Override
  public Runnable follow(Runnable listener) {
    return state.storage.follow(listener);
  }

  @Override
  public CompletableFuture<Void> closing() {
    return state.closing;
  }

  @Override
  public <T> T shared(Class<T> type, Supplier<T> first) {
    return type.cast(shared.computeIfAbsent(type, absent -> first.get()));
  }

  @Override
  public void markEnding() {
    loop.term.markEnding();
  }

  @Override
  public void requireOwnRegistry() {
    state.monitor.otherApplication.requireNone(state.monitor::askedStanding);
  }

  @Override
  public boolean isCalledByListener() {
    return loop.term.isCalledByListener();
  }

  private RegistryCopy copyOf(LatestRegistry.State last) {
    // With an election, a leader may have been deposed, and not know it yet.
    boolean isAlone = loop.registrar().isPresent() && state.storage.election().isEmpty();
    return new RegistryCopy(last.registry(), isAlone ? Duration.ZERO : last.age());
  }

  private <V> Watch watch(WatchedRecords<V> records, Consumer<Watch.Update<V>> listener) {
    return localCopy().watch(state.monitor::whyStale, records, Receiver.of(listener), state.calls);
  }
}
