package io.registrar.tck;

import io.registrar.spi.FencedException;
import io.registrar.spi.StorageException;
import io.registrar.spi.StorageSession;
import org.junit.jupiter.api.Assertions;

/** Calls that must fail, and in which way. */
final class ExpectedFailures {
  private ExpectedFailures() {}

  /** A call on a storage. */
  @FunctionalInterface
  interface Call {
    void make() throws StorageException;
  }

  /** Fails unless the call fails with this exception, with a readable message. */
  static <E extends StorageException> E refused(Class<E> type, String call, Call made) {
    try {
      made.make();
    } catch (StorageException e) {
      if (type.isInstance(e)) {
        String message = String.valueOf(e.getMessage());
        Assertions.assertTrue(
            message.length() > 10 && message.contains(" "),
            () -> call + " failed rightly, but its message is no sentence: '" + message + "'");
        return type.cast(e);
      }
      throw new AssertionError(
          call + " had to fail with " + type.getSimpleName() + ", and failed with " + e, e);
    } catch (RuntimeException e) {
      throw new AssertionError(
          call + " had to fail with " + type.getSimpleName() + ", and threw the unchecked " + e, e);
    }
    throw new AssertionError(
        call + " had to fail with " + type.getSimpleName() + ", and did not fail");
  }

  /** Fails unless a small commit of this session is refused as fenced. */
  static void fencedCommit(StorageSession session, String call) {
    refused(
        FencedException.class,
        call,
        () -> RegistryUnderTest.commit(session, Samples.put("a", "fenced")));
  }

  static void fencedConfirm(StorageSession session, String call) {
    refused(FencedException.class, call, () -> session.confirm(RegistryUnderTest.timeout()));
  }
}
