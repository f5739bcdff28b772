package io.registrar.simulation.world;

import io.registrar.leader.StorageSource;
import io.registrar.log.internal.storage.SegmentSizes;
import io.registrar.log.paxos.MemberId;
import io.registrar.log.registry.ReplicatedLogStorageProvider;
import io.registrar.simulation.Promise;
import io.registrar.simulation.Run;
import io.registrar.spi.Batch;
import io.registrar.spi.Floor;
import io.registrar.spi.RegistryName;
import io.registrar.spi.Storage;
import io.registrar.spi.StorageException;
import io.registrar.spi.StorageProvider;
import io.registrar.spi.StorageSession;
import io.registrar.spi.StorageSettings;
import io.registrar.testing.ForwardingSession;
import io.registrar.testing.ForwardingStorage;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The product's replicated log, with its transport and its files. Host A is member 1 on port 1, and
 * so on. The log does not say what it has chosen, but only the latest session's last attempt can be
 * the next commit.
 */
public final class RealLog implements Backend {
  private static final String MEMBERS = "1@127.0.0.1:1,2@127.0.0.1:2,3@127.0.0.1:3";

  private final Run run;
  private final Listener listener;
  private final String heartbeat;
  private long epoch;
  private long version;
  private @Nullable Batch attempted;

  public RealLog(Run run, Listener listener) {
    this.run = run;
    this.listener = listener;
    this.heartbeat = run.any("100ms", "250ms");
  }

  public static int memberOf(Host host) {
    return host.name.charAt(0) - 'A' + 1;
  }

  static String hostAt(int port) {
    return Character.toString('A' + port - 1);
  }

  /** Stands in for {@link SegmentSizes#of}, so that a few records fill a segment. */
  public static SegmentSizes of(MemberId member) {
    return new SegmentSizes((10 + member.value()) << 10, 2 << 10);
  }

  public static void startOnce() {
    // The warm-up of elections would run in only one seed.
  }

  @Override
  public boolean hasClock() {
    return true;
  }

  @Override
  public StorageSource flagsFor(Host host) {
    Path work = host.disk.directory();
    Map<String, String> options =
        Map.of(
            "log_replica_id", "" + memberOf(host),
            "log_members", MEMBERS,
            "log_heartbeat_interval", heartbeat);
    return () -> {
      StorageProvider provider = new ReplicatedLogStorageProvider();
      StorageSettings settings =
          StorageSettings.read(provider, RegistryName.DEFAULT, work, options);
      return observed(provider.open(settings, Duration.ofMinutes(1)));
    };
  }

  private Storage observed(Storage log) {
    return new ForwardingStorage(log) {
      @Override
      public StorageSession acquire(String owner, Floor floor, Duration timeout)
          throws StorageException {
        StorageSession session = log.acquire(owner, floor, timeout);
        long found = session.snapshot().version();
        long own = session.epoch();
        if (own > epoch) {
          epoch = own;
          run.note("takeover", own);
          catchUpWith(found);
        }
        return observed(session, own);
      }
    };
  }

  private StorageSession observed(StorageSession session, long own) {
    return new ForwardingSession(session) {
      @Override
      public long commit(Batch batch, Duration timeout) throws StorageException {
        attempted = own == epoch ? batch : attempted;
        long committed = session.commit(batch, timeout);
        catchUpWith(committed);
        return committed;
      }
    };
  }

  @Override
  public void catchUpWith(long seen) {
    Batch batch = attempted;
    if (seen > version) {
      run.check(
          batch != null && seen == version + 1,
          Promise.ONLY_WHAT_WAS_SENT_IS_COMMITTED,
          version,
          seen);
      version = seen;
      attempted = null;
      if (batch != null) {
        listener.committed(seen, batch);
      }
    }
  }

  @Override
  public String toString() {
    return "log heartbeat=" + heartbeat;
  }
}
