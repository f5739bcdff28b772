package io.registrar.memory;

import io.registrar.spi.Storage;
import io.registrar.spi.UnavailableException;
import org.jspecify.annotations.Nullable;

/**
 * [For embedders] An in-memory registry and election shared by several masters in one process. Use
 * it to test how a master reacts to being elected, deposed or disconnected. Thread-safe.
 *
 * <pre>{@code
 * SharedMemory memory = new SharedMemory();
 * LeaderElector first = LeaderElector.on("memory", work, memory::open).start();
 * first.awaitLead(Duration.ofSeconds(30));
 * LeaderElector second = LeaderElector.on("memory", work, memory::open).start();
 * memory.depose();
 * }</pre>
 */
public final class SharedMemory {
  private final InMemoryStorage records;
  private final MemoryElection election;
  private final MemoryHistory history;
  private final @Nullable SharedMemory whole;
  private volatile boolean unreachable;

  /** An empty registry. */
  public SharedMemory() {
    records = new InMemoryStorage();
    election = new MemoryElection();
    history = new MemoryHistory();
    whole = null;
  }

  private SharedMemory(SharedMemory whole) {
    records = whole.records;
    election = whole.election;
    history = whole.history;
    this.whole = whole;
  }

  /**
   * Another way to the same registry and election, which can be cut off by itself. Open one master
   * through it to disconnect that master alone.
   *
   * @since 1.2.0
   */
  public SharedMemory link() {
    return new SharedMemory(this);
  }

  /** Opens one master's handle to the registry. The records survive closing it. */
  public Storage open() throws UnavailableException {
    requireReachable();
    return new SharedStorage(this, records, election, history);
  }

  /**
   * Revokes the leader's lease. Other candidates can win immediately; the deposed leader must
   * resign its old lease first.
   */
  public void depose() {
    election.depose();
  }

  /** Expires the leader's lease, as on an overloaded machine. Any candidate can win immediately. */
  public void letLeaseRunOut() {
    election.expire();
  }

  /**
   * Makes the registry unreachable for all masters that were opened here or through a {@link #link}
   * of this. The leader keeps its lease, until {@link #letLeaseRunOut} or {@link #depose}.
   */
  public void cutOff() {
    unreachable = true;
  }

  /** Makes the registry reachable again. */
  public void reconnect() {
    unreachable = false;
  }

  void requireReachable() throws UnavailableException {
    if (unreachable) {
      throw new UnavailableException("the shared memory is cut off");
    }
    if (whole != null) {
      whole.requireReachable();
    }
  }
}
