package io.registrar.internal.elector.storage;

import io.registrar.RegistrarObserver;
import io.registrar.internal.elector.follow.LocalCopy;
import io.registrar.internal.elector.standing.StandingCell;
import io.registrar.internal.elector.standing.StandingEvent;
import io.registrar.internal.registrar.calls.CallSite;
import io.registrar.internal.registrar.calls.ForeignCalls;
import io.registrar.internal.registrar.recovery.RegistrarSetup;
import io.registrar.internal.registrar.recovery.SoleApplication;
import io.registrar.internal.registrar.witness.WitnessDirectory;
import io.registrar.leader.StorageSource;
import io.registrar.spi.Election;
import io.registrar.spi.MembershipAdmin;
import io.registrar.spi.Storage;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import org.jspecify.annotations.Nullable;

/**
 * The storage that an elector uses now, and the copy of the records that follows it. Thread-safe.
 */
public final class CurrentStorage {
  /** The contract sets no time limit for closing a storage. The built-in ones need less. */
  private static final Duration CLOSES_WITHIN = Duration.ofSeconds(10);

  public final WitnessDirectory workDirectory = new WitnessDirectory();
  public final LocalCopy copy;
  public final SoleApplication application;
  private final StandingCell standing;
  private final ForeignCalls calls;
  private final RegistrarObserver observer;

  /** Those who {@link #follow} the elector. {@link #changed} runs them on its caller's thread. */
  private final List<Runnable> listeners = new CopyOnWriteArrayList<>();

  private volatile Placement placement;

  /** The storage that was last put to use, even if it is closed now; empty before the first. */
  private volatile Optional<Storage> last = Optional.empty();

  /** Null while no storage is open. It changes only under this object's lock. */
  private volatile @Nullable OpenStorage storage;

  /** True once no storage may be put to use any more. Guarded by this. */
  private boolean closed;

  public CurrentStorage(
      Placement placement,
      SoleApplication application,
      StandingCell standing,
      ForeignCalls calls,
      RegistrarObserver observer) {
    this.application = application;
    this.placement = placement;
    this.standing = standing;
    this.calls = calls;
    this.observer = observer;
    this.copy = new LocalCopy(standing, workDirectory);
  }

  /** Sets this master's address, before the storage is first opened. */
  public void listensAt(String address) {
    placement =
        new Placement(
            placement.location(), placement.name(), placement.options().listeningAt(address));
    standing.report(StandingEvent.Step.ADDRESS_KNOWN);
  }

  /**
   * Takes ownership of a storage, in place of any other.
   *
   * @return the storage that the caller must close: the former one, or the new one after shutdown
   */
  public Optional<OpenStorage> use(StorageSource source, OpenStorage next) {
    Optional<OpenStorage> unused;
    synchronized (this) {
      if (closed) {
        return Optional.of(next);
      }
      unused = open();
      placement = new Placement(StorageLocation.of(source), placement.name(), next.options());
      copy.attach(next.storage(), copy.setup(next.options(), observer, calls));
      calls.watcher.beginPeriod();
      last = Optional.of(next.storage());
      storage = next;
      standing.report(new StandingEvent.StorageOpened(next.members().isPresent()));
    }
    changed();
    return unused;
  }

  /** The storage, if it is open. */
  public Optional<OpenStorage> open() {
    return Optional.ofNullable(storage);
  }

  /** The election, if the storage is open and has one. */
  public Optional<Election> election() {
    return open().flatMap(OpenStorage::election);
  }

  public Optional<MembershipAdmin> members() {
    return open().flatMap(OpenStorage::members);
  }

  public Placement placement() {
    return placement;
  }

  public Optional<Storage> last() {
    return last;
  }

  /** What a new term's registrar works with. */
  public RegistrarSetup forNewTerm() {
    return copy.setup(placement.options(), observer, calls.forNewTerm()).onlyFor(application);
  }

  public Runnable follow(Runnable listener) {
    listeners.add(listener);
    listener.run();
    return () -> listeners.remove(listener);
  }

  public void changed() {
    listeners.forEach(Runnable::run);
  }

  /** Closes the storage, which may be reopened later. */
  public void discard() {
    Optional<OpenStorage> former;
    synchronized (this) {
      former = open();
      storage = null;
    }
    // Close outside the lock, because closing takes seconds if the engine hangs.
    former.ifPresent(
        it -> copy.detach(() -> calls.run(CallSite.STORAGE, CLOSES_WITHIN, it::close)));
  }

  /** Closes the storage permanently. */
  public void close() {
    synchronized (this) {
      closed = true;
    }
    copy.close();
    try (workDirectory) {
      discard();
    }
  }
}
