package io.registrar.tck;

import io.registrar.spi.FencedException;
import io.registrar.spi.Floor;
import io.registrar.spi.Storage;
import io.registrar.spi.StorageException;
import io.registrar.spi.StorageSession;
import io.registrar.spi.UnavailableException;
import io.registrar.tck.OutcomeRules.Outcome;
import io.registrar.tck.fault.Deadline;
import io.registrar.tck.history.Finding;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Assertions;

/** Makes each call that a backend might send to a replica, while that lacks the latest commit. */
final class StaleAnswers {
  /** A client may choose its server once or for each call, so several ask several times. */
  private static final int READERS = 4;

  private static final int READS = 8;
  private static final Duration CALL = Duration.ofSeconds(1);

  private StaleAnswers() {}

  /** Fails on a stale answer; false if no commit was acknowledged, so that none could be stale. */
  static boolean tryWhileLagging(ReplicatedRegistry registry, int replica) throws Exception {
    List<Storage> readers = new ArrayList<>(List.of(registry.writer()));
    for (int i = 0; i < READERS; i++) {
      readers.add(registry.reader());
    }
    registry.stall(replica);
    boolean acknowledged =
        registry.attempt(Deadline.scaled(ReplicaRules.STALLED_COMMIT)) == Outcome.COMMITTED;
    if (acknowledged) {
      RegistryContents latest = registry.replay().latest();
      String lag = " while replica " + replica + " lags";
      for (Storage reader : readers) {
        read(reader, latest, lag);
      }
      takeOver(readers.get(READERS), registry.session(), latest, lag);
    }
    registry.resume();
    return acknowledged;
  }

  private static void read(Storage reader, RegistryContents latest, String lag)
      throws StorageException {
    Duration timeout = Deadline.scaled(CALL);
    try {
      for (int i = 0; i < READS; i++) {
        RegistryContents.drain(reader.read(timeout)).mustBe(latest, "a read" + lag);
        if (reader.headLookup().isPresent()) {
          Assertions.assertEquals(
              latest.version(),
              reader.headLookup().orElseThrow().readHead(timeout).version(),
              "the version of readHead" + lag);
        }
      }
    } catch (UnavailableException waitsForTheReplica) {
      // A client whose server lags may correctly report that it is unavailable.
    }
  }

  private static void takeOver(
      Storage successor, StorageSession earlier, RegistryContents latest, String lag)
      throws StorageException {
    Duration timeout = Deadline.scaled(CALL);
    try (StorageSession later = successor.acquire("tck", Floor.NONE, timeout)) {
      RegistryContents fence = RegistryContents.drain(later.snapshot());
      if (!fence.equals(latest)) {
        throw new Finding(
            "4.1",
            "a session's snapshot"
                + lag
                + " is not the state of version "
                + latest.version()
                + ", which was acknowledged; it has version "
                + fence.version());
      }
      earlier.confirm(timeout);
      throw new Finding("3.5", "a session that was replaced is confirmed" + lag);
    } catch (UnavailableException | FencedException notStale) {
      // The earlier session is rightly fenced, or one of the two clients waits for the replica.
    }
  }
}
