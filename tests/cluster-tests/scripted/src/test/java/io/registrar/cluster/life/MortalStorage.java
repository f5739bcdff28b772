package io.registrar.cluster.life;

import io.registrar.memory.InMemoryStorage;
import io.registrar.spi.Batch;
import io.registrar.spi.Capability;
import io.registrar.spi.CommitUnknownException;
import io.registrar.spi.Floor;
import io.registrar.spi.Snapshot;
import io.registrar.spi.Storage;
import io.registrar.spi.StorageException;
import io.registrar.spi.StorageOption;
import io.registrar.spi.StorageProvider;
import io.registrar.spi.StorageSession;
import io.registrar.spi.StorageSettings;
import io.registrar.spi.UnavailableException;
import io.registrar.testing.ForwardingSession;
import io.registrar.testing.ForwardingStorage;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Storages in memory that outlive the processes which open them. A process can be killed after any
 * commit: it gets no answer, and nothing that it sends later arrives.
 */
final class MortalStorage implements StorageProvider {
  static final String NAME = "mortal";
  static final StorageOption<String> PLACE =
      StorageOption.text("mortal_place", "NAME", "Which of the storages.");

  private final Map<String, InMemoryStorage> places = new ConcurrentHashMap<>();

  /** Negative while no kill is planned. Guarded by this, as is the next field. */
  private int commitsLeft = -1;

  private boolean killed;

  /** With 0, the kill comes just before the next commit. */
  synchronized void killAfter(int commits) {
    commitsLeft = commits;
  }

  synchronized boolean hasKilled() {
    return killed;
  }

  /** Calls off a kill that has not come yet, and returns whether it has come. */
  synchronized boolean spare() {
    commitsLeft = -1;
    return killed;
  }

  /** Call this once the killed process is gone. */
  synchronized void revive() {
    commitsLeft = -1;
    killed = false;
  }

  Snapshot read(String place) throws StorageException {
    return at(place).read(Duration.ofMinutes(1));
  }

  private InMemoryStorage at(String place) {
    return places.computeIfAbsent(place, any -> new InMemoryStorage());
  }

  private synchronized long commitUnlessKilled(
      StorageSession session, Batch batch, Duration timeout) throws StorageException {
    killed |= commitsLeft == 0;
    if (!killed) {
      long version = session.commit(batch, timeout);
      commitsLeft = Math.max(-1, commitsLeft - 1);
      killed = commitsLeft == 0;
      if (!killed) {
        return version;
      }
    }
    throw new CommitUnknownException("the process was killed");
  }

  @Override
  public Storage open(StorageSettings settings, Duration timeout) {
    return new ForwardingStorage(at(settings.get(PLACE))) {
      @Override
      public Set<Capability> capabilities() {
        return Set.of(Capability.DURABLE);
      }

      @Override
      public StorageSession acquire(String owner, Floor floor, Duration timeout)
          throws StorageException {
        if (hasKilled()) {
          throw new UnavailableException("the process was killed");
        }
        StorageSession session = super.acquire(owner, floor, timeout);
        return new ForwardingSession(session) {
          @Override
          public long commit(Batch batch, Duration timeout) throws StorageException {
            return commitUnlessKilled(session, batch, timeout);
          }
        };
      }

      @Override
      public void close() {
        // The records stay for the next process.
      }
    };
  }

  @Override
  public String name() {
    return NAME;
  }

  @Override
  public String description() {
    return "A test's storage, whose users can be killed.";
  }

  @Override
  public int contractVersion() {
    return CONTRACT_VERSION;
  }

  @Override
  public List<StorageOption<?>> options() {
    return List.of(PLACE);
  }
}
