package io.registrar.tck;

import io.registrar.spi.Floor;
import io.registrar.spi.Storage;
import io.registrar.spi.StorageException;
import io.registrar.spi.StorageSession;
import org.junit.jupiter.api.Assertions;

/**
 * A storage that must go on working after a call was closed, interrupted or timed out. Such a call
 * may leave its reply on a pooled connection, where a later call takes it for its own. Only valid
 * with a {@link SteadyStorage}, and while nobody else commits.
 */
final class Survivor {
  private final Storage storage;
  private RegistryContents expected;
  private long epoch;

  Survivor(Storage storage, RegistryContents expected) {
    this.storage = storage;
    this.expected = expected;
  }

  /** Expects what the storage holds now. */
  static Survivor of(Storage storage) throws StorageException {
    return new Survivor(storage, RegistryUnderTest.read(storage));
  }

  RegistryContents contents() {
    return expected;
  }

  /** Acquires, commits and reads, and returns the new session. */
  StorageSession mustWorkAfter(String event) {
    try {
      StorageSession session = storage.acquire("tck", Floor.NONE, RegistryUnderTest.timeout());
      Assertions.assertTrue(
          session.epoch() > epoch, () -> "epoch " + session.epoch() + " follows epoch " + epoch);
      epoch = session.epoch();
      RegistryContents.drain(session.snapshot()).mustBe(expected, "a new session's snapshot");
      commitAndRead(session);
      return session;
    } catch (StorageException | RuntimeException | AssertionError e) {
      throw failedAfter(event, e);
    }
  }

  /** Commits in a session that is older than the event and has not ended by it, and reads. */
  void mustGoOnAfter(String event, StorageSession session) {
    try {
      commitAndRead(session);
    } catch (StorageException | RuntimeException | AssertionError e) {
      throw failedAfter(event, e);
    }
  }

  private void commitAndRead(StorageSession session) throws StorageException {
    long next = expected.version() + 1;
    expected = expected.afterCommitting(session, Samples.put("survivor", "version " + next));
    Assertions.assertEquals(next, expected.version(), "the version that a commit returns");
    RegistryUnderTest.read(storage).mustBe(expected, "a read after the next commit");
  }

  private static AssertionError failedAfter(String event, Throwable failure) {
    return new AssertionError("the storage does not work after " + event + ": " + failure, failure);
  }
}
