package io.registrar.zookeeper;

import io.registrar.internal.base.backend.CallGate;
import io.registrar.spi.BatchSize;
import io.registrar.spi.Capability;
import io.registrar.spi.ChangeFeed;
import io.registrar.spi.Election;
import io.registrar.spi.Floor;
import io.registrar.spi.HeadLookup;
import io.registrar.spi.Limits;
import io.registrar.spi.MergedChanges;
import io.registrar.spi.NotSupportedException;
import io.registrar.spi.Snapshot;
import io.registrar.spi.Storage;
import io.registrar.spi.StorageException;
import io.registrar.spi.StorageSession;
import io.registrar.spi.support.CopiedSnapshot;
import io.registrar.spi.support.Deadline;
import io.registrar.zookeeper.internal.client.Access;
import io.registrar.zookeeper.internal.client.EnsembleClient;
import io.registrar.zookeeper.internal.client.NoAnswerException;
import io.registrar.zookeeper.internal.client.ZooKeeperFailures;
import io.registrar.zookeeper.internal.election.LatchElection;
import io.registrar.zookeeper.internal.node.FenceAndHead;
import io.registrar.zookeeper.internal.node.Layout;
import io.registrar.zookeeper.internal.read.ConsistentRead;
import io.registrar.zookeeper.internal.read.HashedKeys;
import io.registrar.zookeeper.internal.read.HeadReader;
import io.registrar.zookeeper.internal.read.HeadWatcher;
import io.registrar.zookeeper.internal.read.JournalFeed;
import io.registrar.zookeeper.internal.read.RecordWatcher;
import io.registrar.zookeeper.internal.write.FencedSnapshot;
import io.registrar.zookeeper.internal.write.KnownNodes;
import io.registrar.zookeeper.internal.write.MessageBudget;
import io.registrar.zookeeper.internal.write.ZooKeeperFencing;
import io.registrar.zookeeper.internal.write.ZooKeeperSession;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** One registry in an ensemble. */
final class ZooKeeperStorage implements Storage, HeadLookup, MergedChanges {
  private static final Logger LOG = LoggerFactory.getLogger(ZooKeeperStorage.class);
  private static final Duration CLOSE_TIMEOUT = Duration.ofSeconds(10);

  /** With fewer names in a bucket, listing all buckets takes only milliseconds. */
  private static final int FEW_NAMES = 32;

  private final EnsembleClient ensemble;
  private final Layout layout;
  private final RegistryTree tree;
  private final MessageBudget budget;
  private final HeadReader nodes;
  private final ZooKeeperFailures failures;
  private final CallGate calls;
  private final LatchElection election;
  private final EnsembleClock clock;
  private final RecordWatcher changes;
  private final PublicNodes publicNodes;
  private final HeadWatcher watch = new HeadWatcher();
  private volatile HashedKeys lastRead = new HashedKeys();

  ZooKeeperStorage(
      EnsembleClient ensemble, Layout layout, RegistryTree tree, MessageBudget budget) {
    this.ensemble = ensemble;
    this.layout = layout;
    this.tree = tree;
    this.budget = budget;
    this.nodes = new HeadReader(ensemble, layout);
    this.failures = new ZooKeeperFailures(ensemble);
    this.calls = new CallGate("the registry " + layout.root() + " in " + ensemble);
    this.election = new LatchElection(calls, ensemble, layout);
    this.clock = new EnsembleClock(ensemble, layout);
    this.changes = new RecordWatcher(ensemble, layout);
    this.publicNodes = new PublicNodes(ensemble, layout);
  }

  @Override
  public Limits limits() {
    return budget.limits();
  }

  @Override
  public BatchSize usualBatch() {
    return budget.usual();
  }

  @Override
  public Set<Capability> capabilities() {
    return Set.of(Capability.DURABLE, Capability.SHARED, Capability.ELECTION);
  }

  @Override
  public StorageSession acquire(String owner, Floor beyond, Duration timeout)
      throws StorageException {
    Deadline deadline = Deadline.after(timeout);
    try (CallGate.Call call = calls.enter()) {
      FenceAndHead fence =
          new ZooKeeperFencing(ensemble, layout, nodes).takeOver(owner, beyond, deadline);
      KnownNodes known = new KnownNodes(layout, ensemble.connection().access());
      FencedSnapshot snapshot = new FencedSnapshot(calls, ensemble, layout, fence, known, timeout);
      List<String> sample = layout.buckets().subList(0, 1);
      if (known.list(ensemble, sample, fence, deadline).records().size() < FEW_NAMES) {
        snapshot.list(deadline);
      }
      if (ensemble.connection().access() == Access.CLOSED) {
        publicNodes.beginClosing();
      }
      return new ZooKeeperSession(
          calls, ensemble, layout, budget, fence, beyond.version(), known, snapshot);
    } catch (NoAnswerException e) {
      throw failures.unanswered("taking over " + layout.root(), deadline, e);
    }
  }

  @Override
  public Snapshot read(Duration timeout) throws StorageException {
    Deadline deadline = Deadline.after(timeout);
    try (CallGate.Call call = calls.enter()) {
      ConsistentRead.Image image =
          new ConsistentRead(ensemble, layout, nodes, changes).take(deadline);
      FenceAndHead at = image.at();
      lastRead = new HashedKeys(image);
      return new CopiedSnapshot(
          at.version(),
          at.epoch(),
          at.head().header(),
          image.records().iterator(),
          calls::isClosed);
    } catch (NoAnswerException e) {
      throw failures.unanswered("reading " + layout.root(), deadline, e);
    }
  }

  @Override
  public Head readHead(Duration timeout) throws StorageException {
    Deadline deadline = Deadline.after(timeout);
    try (CallGate.Call call = calls.enter()) {
      FenceAndHead at = nodes.latest(deadline);
      return new Head(at.version(), at.epoch(), at.head().header());
    } catch (NoAnswerException e) {
      throw failures.unanswered("reading " + layout.root(), deadline, e);
    }
  }

  @Override
  public Election election() {
    return election;
  }

  @Override
  public ChangeFeed changes(long afterVersion) throws StorageException {
    throw new NotSupportedException(
        "ZooKeeper keeps the latest state of each record, not the commits that led to it");
  }

  @Override
  public ChangeFeed mergedChanges(long afterVersion) throws StorageException {
    if (afterVersion < 0) {
      throw new IllegalArgumentException("a version must be 0 or more; got " + afterVersion);
    }
    calls.requireOpen();
    return new JournalFeed(calls, ensemble, layout, watch, lastRead, afterVersion);
  }

  @Override
  public void upgrade(int level, Duration timeout) throws StorageException {
    Deadline deadline = Deadline.after(timeout);
    try (CallGate.Call call = calls.enter()) {
      tree.upgrade(level, deadline);
    } catch (NoAnswerException e) {
      throw failures.unanswered("upgrading " + layout.root(), deadline, e);
    }
  }

  @Override
  public Optional<Instant> clockElsewhere(Duration timeout) throws StorageException {
    Deadline deadline = Deadline.after(timeout);
    try (CallGate.Call call = calls.enter()) {
      return clock.isLocal() ? Optional.empty() : clock.read(deadline);
    } catch (NoAnswerException e) {
      throw failures.unanswered("reading the ensemble's clock", deadline, e);
    }
  }

  @Override
  public List<String> warnings() {
    return ensemble.warnings();
  }

  EnsembleClient ensemble() {
    return ensemble;
  }

  EnsembleClock clock() {
    return clock;
  }

  @Override
  public void close() {
    calls.close();
    watch.forceTermination();
    if (!calls.awaitEmpty(CLOSE_TIMEOUT)) {
      LOG.warn(
          "a call to {} did not end within {}; its connection is closed now",
          ensemble,
          CLOSE_TIMEOUT);
    }
    // Now that no call runs, no candidacy can be added any more.
    election.close();
    publicNodes.close();
    ensemble.close();
  }
}
