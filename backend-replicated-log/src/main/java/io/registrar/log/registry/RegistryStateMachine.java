package io.registrar.log.registry;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.registrar.internal.HeaderOrigin;
import io.registrar.log.internal.port.StateMachine;
import io.registrar.log.paxos.Bytes;
import io.registrar.log.paxos.LogBase;
import io.registrar.log.paxos.MemberId;
import io.registrar.spi.Batch;
import io.registrar.spi.DamagedException;
import io.registrar.spi.Header;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BiConsumer;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Applies the log to an in-memory registry at every replica, so that a new leader already has the
 * state. Updated by the replica's thread; readers get immutable views.
 */
final class RegistryStateMachine implements StateMachine {
  private final RecentCommits recentCommits = new RecentCommits();
  private final AtomicInteger acquiring = new AtomicInteger();
  private final Map<Long, AppliedState> fences = new ConcurrentHashMap<>();
  private final List<LongConsumer> electionListeners = new CopyOnWriteArrayList<>();
  private final List<LongConsumer> leaseListeners = new CopyOnWriteArrayList<>();
  private final List<Runnable> endListeners = new CopyOnWriteArrayList<>();
  private final List<BiConsumer<MemberId, Bytes>> readers = new CopyOnWriteArrayList<>();

  // The replica's thread writes these two, and any thread may read them.
  @GuardedBy("this")
  private RecordTable records = new RecordTable();

  @GuardedBy("this")
  private Header header = Header.EMPTY;

  // Written by the replica's thread, under the lock.
  private volatile long epoch;
  private volatile long version;
  private volatile long bytes;
  private volatile long tailBytes;
  private volatile boolean led;
  private volatile @Nullable IllegalArgumentException damage;

  private long bytesBeforeSnapshot;
  private boolean epochSkipped;
  private final AtomicReference<@Nullable Proposal> proposal = new AtomicReference<>();

  private record Proposal(Bytes payload, EntryPayload contents) {}

  /** The payload for a batch. If it is the next to be applied, the batch's own arrays are kept. */
  Bytes encodeProposal(Batch batch) {
    EntryPayload contents = EntryPayload.of(batch);
    Bytes payload = PayloadCodec.encode(contents);
    proposal.set(new Proposal(payload, contents));
    return payload;
  }

  private EntryPayload decode(Bytes payload) {
    Proposal own = proposal.getAndSet(null);
    return own != null && own.payload().equals(payload)
        ? own.contents()
        : PayloadCodec.decode(payload);
  }

  /** The state after the last entry that this replica has learned. */
  synchronized AppliedState state() {
    return new AppliedState(epoch, version, header, records.view());
  }

  /** What tells this log's records from those of another. It needs no quorum, so it may lag. */
  synchronized String contents() {
    long count = records.count();
    return HeaderOrigin.registryId(header).map(id -> "registry " + id + ", ").orElse("")
        + ("version " + version + ", " + count + (count == 1 ? " record" : " records"));
  }

  /** The current epoch. */
  long epoch() {
    return epoch;
  }

  /** The current version. */
  long version() {
    return version;
  }

  /** The size of the records as counted in a batch (rule 2.4). */
  long bytes() {
    return bytes;
  }

  /**
   * Whether a master has led this registry. The log tells by itself, whichever release wrote it: a
   * restore or move writes its records in an epoch that skips numbers, other tools change only the
   * header, and a master puts a record as it takes over. A snapshot hides this, and counts as led.
   */
  boolean wasLed() {
    return led;
  }

  /**
   * A move ends the registry in its source, so no older log can be led beside the one that it has
   * filled. A restore proves nothing of the kind.
   */
  @Override
  public synchronized boolean supersedesOtherLogs() {
    return HeaderOrigin.isMove(header, epoch);
  }

  RecentCommits recentCommits() {
    return recentCommits;
  }

  void requireReadable() throws DamagedException {
    IllegalArgumentException cause = damage;
    if (cause != null) {
      throw damaged(cause);
    }
  }

  static DamagedException damaged(IllegalArgumentException cause) {
    return new DamagedException(
        "the log cannot be read as a registry: "
            + cause.getMessage()
            + "; run the release that wrote it, or else restore a backup",
        cause);
  }

  /** How many bytes of entries a new snapshot would make superfluous. */
  long tailBytes() {
    return tailBytes;
  }

  void onElected(LongConsumer listener) {
    electionListeners.add(listener);
  }

  void onLeaseEnded(LongConsumer listener) {
    leaseListeners.add(listener);
  }

  /** Registers an action to run when the replica ends. */
  void atEnd(Runnable action) {
    endListeners.add(action);
  }

  void addNoteReader(BiConsumer<MemberId, Bytes> reader) {
    readers.add(reader);
  }

  /** Starts retaining the state at the start of each epoch, for {@link #takeFence}. */
  void beginAcquire() {
    acquiring.incrementAndGet();
  }

  void endAcquire() {
    if (acquiring.decrementAndGet() == 0) {
      fences.clear();
    }
  }

  /** Removes and returns the state at the start of an epoch that this member acquired. */
  AppliedState takeFence(long epoch) {
    AppliedState fence = fences.remove(epoch);
    if (fence == null) {
      throw new IllegalStateException("epoch " + epoch + " has no recorded initial state");
    }
    return fence;
  }

  @Override
  public void reset(LogBase base) {
    tailBytes = 0;
    bytesBeforeSnapshot = 0;
    damage = null;
    recentCommits.reset(base.version());
  }

  @Override
  public SnapshotLoader newSnapshot() {
    return new Loader();
  }

  private final class Loader implements SnapshotLoader {
    private final RecordTable loaded = new RecordTable();
    private Header loadedHeader = Header.EMPTY;

    @Override
    public void load(Bytes chunk) {
      EntryPayload payload = PayloadCodec.decode(chunk);
      loaded.apply(payload);
      loadedHeader = payload.header();
    }

    @Override
    public void install(LogBase base, List<Event> since) {
      synchronized (RegistryStateMachine.this) {
        records = loaded;
        header = loadedHeader;
        epoch = base.epoch();
        version = base.version();
        led = version > 0;
        bytes = records.bytes();
        since.forEach(RegistryStateMachine.this::apply);
        tailBytes = 0;
      }
    }
  }

  @Override
  public synchronized void apply(Event event) {
    if (event instanceof Appended it) {
      EntryPayload changes = decode(it.payload());
      records.apply(changes);
      header = changes.header();
      led = led || (!epochSkipped && !changes.puts().isEmpty());
      epoch = it.epoch();
      version = it.version();
      bytes = records.bytes();
      tailBytes += it.payload().size();
      recentCommits.add(new RecentCommits.Commit(version, epoch, it.payload()), changes);
    } else if (event instanceof EpochBegun it) {
      epochSkipped = it.epoch() > epoch + 1;
      epoch = it.epoch();
      if (acquiring.get() > 0) {
        fences.put(it.epoch(), state());
      }
    } else if (event instanceof SnapshotBegun) {
      bytesBeforeSnapshot = tailBytes;
    } else if (event instanceof Truncated) {
      tailBytes -= bytesBeforeSnapshot;
    }
  }

  @Override
  public void unreadable(IllegalArgumentException cause) {
    damage = cause;
  }

  @Override
  public void elected(long ballot) {
    electionListeners.forEach(listener -> listener.accept(ballot));
  }

  @Override
  public void leaseEnded(long lease) {
    leaseListeners.forEach(listener -> listener.accept(lease));
  }

  @Override
  public void onNote(MemberId from, Bytes note) {
    readers.forEach(reader -> reader.accept(from, note));
  }

  @Override
  public void ended() {
    endListeners.forEach(Runnable::run);
  }
}
