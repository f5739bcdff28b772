package io.registrar.memory;

import io.registrar.spi.Storage;
import io.registrar.spi.UnavailableException;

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
  private final InMemoryStorage records = new InMemoryStorage();
  private final MemoryElection election = new MemoryElection();
  private final MemoryHistory history = new MemoryHistory();
  private volatile boolean unreachable;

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

  /** Makes the registry unreachable for all masters. The leader keeps its lease. */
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
  }
}
