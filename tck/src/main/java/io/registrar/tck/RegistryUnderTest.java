package io.registrar.tck;

import io.registrar.spi.Batch;
import io.registrar.spi.Capability;
import io.registrar.spi.Floor;
import io.registrar.spi.Snapshot;
import io.registrar.spi.Storage;
import io.registrar.spi.StorageException;
import io.registrar.spi.StorageSession;
import io.registrar.spi.UnavailableException;
import io.registrar.tck.fault.ChildJvm;
import io.registrar.tck.fault.Deadline;
import io.registrar.tck.history.PatientOpen;
import io.registrar.tck.report.TckReport;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.Function;

/**
 * The registry that one test has to itself: opens it, here and in child JVMs, and closes at the end
 * whatever was left open. Driven by the test's thread; {@link #open} may be called by any.
 */
final class RegistryUnderTest {
  static final RegistryUnderTest NONE =
      new RegistryUnderTest(
          directory -> {
            throw new IllegalStateException("no test has begun");
          },
          Faults.none(),
          Path.of("."));

  private static final Duration CALL = Duration.ofSeconds(20);
  private static final Duration CHILD = Duration.ofSeconds(240);

  private final Function<Path, StorageTarget> targets;
  private final Faults faults;
  private final Path directory;
  private final Deque<Storage> opened = new ArrayDeque<>();
  private final Map<Storage, StorageTarget> origins = new IdentityHashMap<>();
  private final List<ChildJvm> children = new ArrayList<>();
  private final Map<String, String> findings = new ConcurrentSkipListMap<>();
  private @org.jspecify.annotations.Nullable StorageTarget target;
  private Function<Storage, Object> view = storage -> storage;
  private boolean underLease;

  /** The body of a rule. */
  @FunctionalInterface
  interface Check {
    void on(RegistryUnderTest registry) throws Exception;
  }

  RegistryUnderTest(Function<Path, StorageTarget> targets, Faults faults, Path directory) {
    this.targets = targets;
    this.faults = faults;
    this.directory = directory;
  }

  /** The description of the registry, the same for the whole test. */
  StorageTarget target() {
    StorageTarget known = target;
    if (known == null) {
      known = targets.apply(directory("work"));
      target = known;
    }
    return known;
  }

  /** The description of a registry whose work directory is this one. */
  StorageTarget targetIn(Path workDirectory) {
    return targets.apply(workDirectory);
  }

  /** A new directory of the test's own. */
  Path directory(String name) {
    try {
      return Files.createDirectory(directory.resolve(name));
    } catch (IOException e) {
      throw new java.io.UncheckedIOException(e);
    }
  }

  Faults faults() {
    return faults;
  }

  /** What the backend offers; without it, ends the test as not applicable for this reason. */
  <T> T offered(Faults.Hook<T> hook, String otherwise) {
    return hook.in(faults).orElseThrow(() -> new NotApplicable(otherwise));
  }

  Faults.Connection offeredConnection() {
    return offered(Faults.CONNECTION, TckReport.NO_CONNECTION);
  }

  Path offeredFiles() {
    return offered(Faults.FILES, "the backend offers no files to damage").of(target());
  }

  long offeredDiskBytes() {
    return Faults.DISK_BYTES
        .in(faults)
        .filter(bytes -> bytes > 0)
        .orElseThrow(() -> new NotApplicable("the backend offers no disk that can run full"));
  }

  /** A second instance if the storage is shared, so that a feed reports another's commits. */
  Storage beside(Storage storage) throws StorageException {
    return storage.capabilities().contains(Capability.SHARED) ? open() : storage;
  }

  /** Opens the registry in this JVM. */
  Storage open() throws StorageException {
    return open(target());
  }

  Storage open(StorageTarget which) throws StorageException {
    Storage own = PatientOpen.of(which);
    return keep(which, new SteadyStorage(viewed(which, underLease ? new LeasedStorage(own) : own)));
  }

  /** As {@link #open()}, but the storage never campaigns. */
  Storage openRival() throws StorageException {
    return keep(target(), new SteadyStorage(viewed(target(), PatientOpen.of(target()))));
  }

  /**
   * Runs a check on this registry. If there is an election, closes it and repeats the check on a
   * fresh one, where {@link #open} gives a {@link LeasedStorage}.
   */
  void alsoUnderLease(Check check) throws Exception {
    check.on(this);
    if (!capabilities().contains(Capability.ELECTION)) {
      return;
    }
    close();
    RegistryUnderTest leased = new RegistryUnderTest(targets, faults, directory("leased"));
    leased.underLease = true;
    try {
      check.on(leased);
    } catch (StorageException | AssertionError e) {
      throw new AssertionError("after the storage had won the election's lease: " + e, e);
    } finally {
      leased.close();
    }
  }

  boolean isUnderLease() {
    return underLease;
  }

  /** Opens the registry for rules about failed commits; commits are not retried. */
  RetryingStorage openBare() throws StorageException {
    return keep(target(), viewed(target(), PatientOpen.of(target())));
  }

  private RetryingStorage viewed(StorageTarget which, Storage own) {
    return new RetryingStorage((Storage) view.apply(own), CommitTrail.of(which));
  }

  /** A fresh registry that is called through a view; the caller closes it. */
  RegistryUnderTest another(String name, SharingView through) {
    RegistryUnderTest another = new RegistryUnderTest(targets, faults, directory(name));
    another.view = storage -> through.of(Storage.class, storage);
    return another;
  }

  /** Opens the provider's own storage, with its optional interfaces and without retries. */
  Storage openUnwrapped() throws StorageException {
    return openUnwrapped(target());
  }

  Storage openUnwrapped(StorageTarget which) throws StorageException {
    return keep(which, PatientOpen.of(which));
  }

  /** Adds the retries of {@link #open} to a storage that {@link #openUnwrapped} has opened. */
  Storage steady(Storage own) {
    return new SteadyStorage(own, trailOf(own));
  }

  private CommitTrail trailOf(Storage storage) {
    synchronized (opened) {
      return CommitTrail.of(Objects.requireNonNull(origins.get(storage)));
    }
  }

  private <S extends Storage> S keep(StorageTarget which, S storage) {
    synchronized (opened) {
      opened.push(storage);
      origins.put(storage, which);
    }
    return storage;
  }

  /** Starts a {@link TargetProcess} for the registry; it has not opened it yet. */
  ChildJvm child() throws IOException {
    return child(TargetProcess.class, target());
  }

  ChildJvm child(Class<?> main, StorageTarget which) throws IOException {
    return child(List.of(), main, List.of(), which);
  }

  ChildJvm child(Class<?> main, String jvmOption) throws IOException {
    return child(List.of(), main, List.of(jvmOption), target());
  }

  /** Starts the process through a launcher command; see {@link ChildJvm#startBy}. */
  ChildJvm child(List<String> launcher) throws IOException {
    return child(launcher, TargetProcess.class, List.of(), target());
  }

  private ChildJvm child(
      List<String> launcher, Class<?> main, List<String> options, StorageTarget which)
      throws IOException {
    ChildJvm child = ChildJvm.startBy(launcher, main, CHILD, options, which.toArguments());
    children.add(child);
    CommitTrail.of(which).othersCommit();
    return child;
  }

  /**
   * Ends the test as not applicable unless the storage declares the capability.
   *
   * @param why what the rule would test
   */
  void requires(Capability capability, String why) throws StorageException {
    if (!capabilities().contains(capability)) {
      throw new NotApplicable(capability + " is not declared, and " + why);
    }
  }

  /** Ends the test as not applicable if the storage declares the capability. */
  void requiresNot(Capability capability, String why) throws StorageException {
    if (capabilities().contains(capability)) {
      throw new NotApplicable(capability + " is declared, and " + why);
    }
  }

  /** Records a finding for this run's report. */
  void found(String what, String value) {
    findings.put(what, value);
  }

  Map<String, String> findings() {
    return Map.copyOf(findings);
  }

  /** What was opened last, in this JVM; it may be closed already. */
  Optional<Storage> latest() {
    synchronized (opened) {
      return Optional.ofNullable(opened.peek());
    }
  }

  Set<Capability> capabilities() throws StorageException {
    Optional<Storage> latest = latest();
    if (latest.isPresent()) {
      return latest.get().capabilities();
    }
    try (Storage storage = PatientOpen.of(target())) {
      return storage.capabilities();
    }
  }

  /** The timeout of an ordinary call. */
  static Duration timeout() {
    return Deadline.scaled(CALL);
  }

  /**
   * The timeout of a commit, with a second more for each whole MiB of its batch, up to a minute. A
   * batch of many MiB needs seconds of processor time, which the tests beside it stretch
   * severalfold long before the machine counts as starved.
   */
  static Duration timeout(Batch batch) {
    long seconds = CALL.toSeconds() + (batch.countedBytes() >> 20);
    return Deadline.scaled(Duration.ofSeconds(Math.min(seconds, 60)));
  }

  /** A session, ready for its first commit. */
  static StorageSession lead(Storage storage) throws StorageException {
    return lead(storage, Floor.NONE);
  }

  static StorageSession lead(Storage storage, Floor floor) throws StorageException {
    StorageSession session = storage.acquire("tck", floor, timeout());
    session.snapshot().close();
    return session;
  }

  /** Like {@link #lead}, for a storage that {@link #open} has opened. */
  static SteadySession leadSteadily(Storage storage) throws StorageException {
    return (SteadySession) lead(storage);
  }

  static long commit(StorageSession session, Batch batch) throws StorageException {
    return session.commit(batch, timeout(batch));
  }

  /** All records as of now, and the head with them. */
  static RegistryContents read(Storage storage) throws StorageException {
    RetryBudget retryBudget = new RetryBudget("read", timeout());
    while (true) {
      Snapshot snapshot = storage.read(timeout());
      try {
        return RegistryContents.drain(snapshot);
      } catch (UnavailableException inTheStream) {
        retryBudget.retryAfter(inTheStream);
      }
    }
  }

  static long readEpoch(Storage storage) throws StorageException {
    try (var snapshot = storage.read(timeout())) {
      return snapshot.epoch();
    }
  }

  /**
   * Why a rule has failed, if a commit that came late, twice or past the fence is the cause; looks
   * at the registry that was opened last.
   */
  Optional<String> causeAmongCommits() {
    Optional<Storage> latest = latest();
    if (latest.isEmpty()) {
      return Optional.empty();
    }
    try {
      return trailOf(latest.get()).cause(read(latest.get()));
    } catch (StorageException | RuntimeException | AssertionError unreadable) {
      // The rule's own failure is more informative than this later one.
      return Optional.empty();
    }
  }

  void close() {
    children.forEach(ChildJvm::close);
    synchronized (opened) {
      opened.forEach(Storage::close);
    }
  }
}
