package io.registrar.testing;

import io.registrar.spi.BatchSize;
import io.registrar.spi.Capability;
import io.registrar.spi.ChangeFeed;
import io.registrar.spi.Election;
import io.registrar.spi.Floor;
import io.registrar.spi.HeadLookup;
import io.registrar.spi.Limits;
import io.registrar.spi.MembershipAdmin;
import io.registrar.spi.MergedChanges;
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
 * <p>The delegate's {@link #mergedFeed}, {@link #headLookup} and {@link #membershipAdmin} are kept
 * too, unless the subclass implements such an interface itself. So a subclass that must see every
 * read overrides the first two as well.
 *
 * <p>Sessions, snapshots, feeds and the election are returned as they are. If a subclass wraps a
 * session, snapshot or feed of the replicated log, each value is copied, unless the wrapper
 * implements its interface in {@link io.registrar.spi.SharedArrays}.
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
  public Optional<MergedChanges> mergedFeed() {
    return Storage.super.mergedFeed().or(delegate::mergedFeed);
  }

  @Override
  public Optional<HeadLookup> headLookup() {
    return Storage.super.headLookup().or(delegate::headLookup);
  }

  @Override
  public Optional<MembershipAdmin> membershipAdmin() {
    return Storage.super.membershipAdmin().or(delegate::membershipAdmin);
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
  public Optional<String> whyUnwritable() {
    return delegate.whyUnwritable();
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
