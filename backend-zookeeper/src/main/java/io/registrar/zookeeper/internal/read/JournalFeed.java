package io.registrar.zookeeper.internal.read;

import io.registrar.internal.base.backend.CallGate;
import io.registrar.spi.Batch;
import io.registrar.spi.ChangeEvent;
import io.registrar.spi.ChangeFeed;
import io.registrar.spi.ClosedException;
import io.registrar.spi.StorageException;
import io.registrar.spi.UnavailableException;
import io.registrar.spi.support.BackgroundFeed;
import io.registrar.spi.support.Deadline;
import io.registrar.spi.support.Uninterruptibly;
import io.registrar.zookeeper.internal.client.EnsembleClient;
import io.registrar.zookeeper.internal.client.MultiResponse;
import io.registrar.zookeeper.internal.client.NoAnswerException;
import io.registrar.zookeeper.internal.node.FenceAndHead;
import io.registrar.zookeeper.internal.node.JournalEntry;
import io.registrar.zookeeper.internal.node.Layout;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.apache.zookeeper.Op;

/**
 * Reads what the journal names whenever the head changes. A thread fetches each event, so that a
 * read outlasts a short timeout of {@link #next}, and closing does not wait for the ensemble.
 */
public final class JournalFeed implements ChangeFeed {
  private static final Duration CLOSE_CHECK = Duration.ofMillis(100);
  private static final long POLL_MILLIS = 2_000;

  /** Merges frequent commits, so that standbys do not take the ensemble's time from the leader. */
  private static final Duration READ_PERIOD = Duration.ofMillis(10);

  private final CallGate calls;
  private final EnsembleClient ensemble;
  private final Layout layout;
  private final HeadWatcher watch;
  private final HashedKeys keys;
  private volatile boolean closed;
  private final BackgroundFeed steps;
  private long version;

  /** The journal slot of the version was written no later than this, unless history changed. */
  private long zxid = Long.MAX_VALUE;

  public JournalFeed(
      CallGate calls,
      EnsembleClient ensemble,
      Layout layout,
      HeadWatcher watch,
      HashedKeys read,
      long after) {
    this.calls = calls;
    this.ensemble = ensemble;
    this.layout = layout;
    this.watch = watch;
    this.keys = read.copyFor(after);
    this.version = after;
    this.steps =
        new BackgroundFeed("registrar-zookeeper-feed", ensemble.toString(), this::awaitEvent);
  }

  @Override
  public ChangeEvent next(Duration timeout) throws StorageException {
    Deadline deadline = Deadline.after(timeout);
    do {
      requireOpen();
      try {
        ChangeEvent event = steps.next(deadline.atMost(CLOSE_CHECK).left());
        if (!(event instanceof ChangeEvent.Quiet)) {
          return event;
        }
      } catch (StorageException e) {
        requireOpen(); // closing the storage makes a fetch fail in other ways too
        throw e;
      }
    } while (!deadline.hasPassed());
    if (!ensemble.curator().getZookeeperClient().isConnected()) {
      throw new UnavailableException("cannot follow " + ensemble + ": there is no connection");
    }
    return new ChangeEvent.Quiet();
  }

  private ChangeEvent awaitEvent() throws Exception {
    while (true) {
      Uninterruptibly.sleep(READ_PERIOD);
      requireOpen();
      int phase = watch.getPhase();
      Deadline deadline = Deadline.after(ensemble.recovery());
      boolean watching = ensemble.watch(layout.head(), watch);
      ChangeEvent event = read(deadline);
      if (!(event instanceof ChangeEvent.Quiet)) {
        return event;
      }
      try {
        watch.awaitAdvanceInterruptibly(phase, watching ? POLL_MILLIS : 200, TimeUnit.MILLISECONDS);
      } catch (TimeoutException e) {
        continue; // looks anyway, in case the watch was lost
      }
    }
  }

  private ChangeEvent read(Deadline deadline) throws StorageException, NoAnswerException {
    HeadReader nodes = new HeadReader(ensemble, layout);
    List<Op> request = new ArrayList<>(nodes.reads());
    request.add(Op.getData(layout.journalSlot(JournalEntry.slot(version))));
    MultiResponse answer = ensemble.callWithRetries(request, deadline);
    long written = answer.data(HeadReader.READS).map(it -> it.getStat().getMzxid()).orElse(0L);
    FenceAndHead now = nodes.in(answer, 0);
    if (now.version() < version) { // perhaps only this server lags
      now = nodes.latest(deadline);
    }
    ChangeEvent tooOld = new ChangeEvent.StartFromSnapshot(now.version());
    if (now.version() < version || (version > 0 && written > zxid)) {
      return tooOld;
    } else if (now.version() == version) {
      zxid = now.zxid();
      return new ChangeEvent.Quiet();
    }
    Optional<ConsistentRead.Image> changed =
        new SingleVersionRead(ensemble, layout, new HashMap<>(), now).image(version, deadline);
    FenceAndHead at = changed.map(ConsistentRead.Image::at).orElse(now);
    Optional<Batch> batch = changed.flatMap(keys::batch);
    version = at.version();
    zxid = at.zxid();
    return batch.isEmpty() ? tooOld : new ChangeEvent.Committed(version, at.epoch(), batch.get());
  }

  private void requireOpen() throws ClosedException {
    calls.requireOpen();
    if (closed) {
      throw new ClosedException("the change feed of " + ensemble + " was closed");
    }
  }

  @Override
  public void close() {
    closed = true;
    steps.close();
    watch.wake();
  }
}
