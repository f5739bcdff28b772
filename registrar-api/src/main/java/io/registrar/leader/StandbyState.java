package io.registrar.leader;

import io.registrar.RecoveryException;
import io.registrar.RegistrarOptions;
import io.registrar.record.Registry;
import io.registrar.spi.Candidate;
import io.registrar.spi.Election;
import io.registrar.spi.StorageException;
import io.registrar.spi.UnavailableException;
import java.time.Duration;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A standby's cached view of the leader and the records. Both are read on demand and survive
 * reopening the storage. Thread-safe.
 */
final class StandbyState {
  private static final Logger LOG = LoggerFactory.getLogger(StandbyState.class);

  /** Lets concurrent callers share one query. */
  private static final Duration LEADER_AGE = Duration.ofMillis(250);

  private static final Duration LEADER_WITHIN = Duration.ofSeconds(5);

  private final Candidate self;
  private final CachedValue<Optional<Candidate>> leader;
  private final CachedValue<Registry> copy;
  private @Nullable OpenStorage storage;
  private boolean closed;

  StandbyState(LeaderOptions options) {
    RegistrarOptions registrar = options.registrar();
    this.self = new Candidate(registrar.master().id(), registrar.master().address());
    this.leader = new CachedValue<>(last -> queryLeader(), LEADER_AGE);
    this.copy = new CachedValue<>(this::read, options.copyAge());
  }

  /** This master, as it stands for election. */
  Candidate self() {
    return self;
  }

  /** Takes ownership of a storage; closes it at once after shutdown. */
  void opened(OpenStorage opened) {
    synchronized (this) {
      if (!closed) {
        storage = opened;
        return;
      }
    }
    opened.close();
  }

  /** Switches storages and returns the one to close: the old one, or the new one after shutdown. */
  synchronized OpenStorage replaceStorage(OpenStorage next) {
    OpenStorage old = storage;
    if (closed || old == null) {
      return next;
    }
    storage = next;
    return old;
  }

  /** The storage, if it is open. */
  synchronized Optional<OpenStorage> storage() {
    return Optional.ofNullable(storage);
  }

  /** Closes the storage, which may be reopened later. */
  void closeStorage() {
    OpenStorage last;
    synchronized (this) {
      last = storage;
      storage = null;
    }
    if (last != null) {
      last.close(); // outside the lock: this takes seconds if the engine hangs
    }
  }

  /** Closes the storage permanently. */
  void close() {
    synchronized (this) {
      closed = true;
    }
    closeStorage();
  }

  /**
   * The leader, if it is another master. Ignores an unexpired lease left by an earlier process at
   * this master's address.
   */
  Optional<Candidate> leader() throws UnavailableException {
    return leader.get().value().filter(one -> !isSelf(one));
  }

  private boolean isSelf(Candidate one) {
    boolean sameAddress = !self.address().isEmpty() && one.address().equals(self.address());
    return one.id().equals(self.id()) || sameAddress;
  }

  /** The records, refreshed if too old; the stale copy if the refresh fails. */
  RegistryCopy copy() throws UnavailableException {
    try {
      return toCopy(copy.get());
    } catch (UnavailableException e) {
      LOG.debug("cannot refresh the copy", e); // callers see its age
      return lastCopy().orElseThrow(() -> e);
    }
  }

  /** The cached copy, if any, without refreshing it. */
  Optional<RegistryCopy> lastCopy() {
    return copy.latest().map(StandbyState::toCopy);
  }

  private static RegistryCopy toCopy(CachedValue.Reading<Registry> reading) {
    return new RegistryCopy(reading.value(), reading.age());
  }

  private Optional<Candidate> queryLeader() throws StorageException {
    Optional<Election> election = requireOpen().election();
    return election.isPresent() ? election.get().leader(LEADER_WITHIN) : Optional.empty();
  }

  private Registry read(Optional<Registry> last) throws StorageException, RecoveryException {
    return requireOpen().read(last);
  }

  private OpenStorage requireOpen() throws UnavailableException {
    return storage().orElseThrow(() -> new UnavailableException("the storage is not open"));
  }
}
