package io.registrar.testing;

import io.registrar.spi.BatchSize;
import io.registrar.spi.Capability;
import io.registrar.spi.ChangeFeed;
import io.registrar.spi.Election;
import io.registrar.spi.Floor;
import io.registrar.spi.Limits;
import io.registrar.spi.Snapshot;
import io.registrar.spi.Storage;
import io.registrar.spi.StorageException;
import io.registrar.spi.StorageSession;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * [For embedders] Forwards each method of {@link Storage}, default methods included, to another
 * storage. A test overrides the calls that it wants to observe or make fail. A subclass that lowers
 * {@link #limits} must lower {@link #usualBatch} too.
 *
 * <p><b>The delegate's other interfaces are not forwarded.</b> The registrar finds them with {@code
 * instanceof}, so a wrapped storage loses these abilities without a warning:
 *
 * <ul>
 *   <li>{@link io.registrar.spi.MergedChanges}, of SQL and ZooKeeper. A standby no longer follows a
 *       feed of changes, so it must read all records to bring its copy up to date, also when it
 *       takes over.
 *   <li>{@link io.registrar.spi.HeadLookup}, of SQL and ZooKeeper. Each question for the version or
 *       the header becomes a {@link #read}, which fetches all records. A standby asks one for each
 *       current read.
 *   <li>{@link io.registrar.spi.MembershipAdmin}, of the replicated log. The admin port can neither
 *       list nor change the members, and a master cannot tell whether its member votes. After a
 *       move away from the log, a master closes its member at once, perhaps before the others have
 *       learned of the move. After a move to the log, other masters get the wrong advice on how to
 *       join.
 * </ul>
 *
 * <p>To keep one of these, a subclass implements that interface and forwards its methods to the
 * delegate. It must do so only if the delegate implements it, so storages with different interfaces
 * need different subclasses.
 *
 * <p>Sessions, snapshots, feeds and the election are returned as they are, and lose nothing unless
 * a subclass wraps them too. A wrapped session, snapshot or feed of the replicated log then copies
 * each value, unless it implements its interface in {@link io.registrar.spi.SharedArrays}. A
 * wrapped election of the log loses the internal hints by which masters leave the lead to a better
 * candidate, and by which a leader with a slow disk hands over. Fencing depends on none of these
 * abilities.
 */
public abstract class ForwardingStorage implements Storage {
  private final Storage delegate;

  /** Forwards to {@code delegate}. */
  protected ForwardingStorage(Storage delegate) {
    this.delegate = delegate;
  }

  @Override
  public Limits limits() {
    return delegate.limits();
  }

  @Override
  public BatchSize usualBatch() {
    return delegate.usualBatch();
  }

  @Override
  public Set<Capability> capabilities() {
    return delegate.capabilities();
  }

  @Override
  public StorageSession acquire(String owner, Floor floor, Duration timeout)
      throws StorageException {
    return delegate.acquire(owner, floor, timeout);
  }

  @Override
  public Snapshot read(Duration timeout) throws StorageException {
    return delegate.read(timeout);
  }

  @Override
  public Election election() throws StorageException {
    return delegate.election();
  }

  @Override
  public ChangeFeed changes(long afterVersion) throws StorageException {
    return delegate.changes(afterVersion);
  }

  @Override
  public List<String> olderMembers() {
    return delegate.olderMembers();
  }

  @Override
  public void upgrade(int level, Duration timeout) throws StorageException {
    delegate.upgrade(level, timeout);
  }

  @Override
  public Map<String, Long> gauges() {
    return delegate.gauges();
  }

  @Override
  public Map<String, Instant> certificates() {
    return delegate.certificates();
  }

  @Override
  public List<String> warnings() {
    return delegate.warnings();
  }

  @Override
  public Optional<Path> deletedFile() {
    return delegate.deletedFile();
  }

  @Override
  public Map<String, Long> toRemember() {
    return delegate.toRemember();
  }

  @Override
  public void recall(Map<String, Long> remembered) {
    delegate.recall(remembered);
  }

  @Override
  public Optional<Instant> clockElsewhere(Duration timeout) throws StorageException {
    return delegate.clockElsewhere(timeout);
  }

  @Override
  public void close() {
    delegate.close();
  }
}
