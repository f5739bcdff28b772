package io.registrar.tck;

import io.registrar.internal.base.thread.Daemons;
import io.registrar.spi.StorageException;
import io.registrar.spi.UnavailableException;
import io.registrar.tck.plain.PlainStorageProvider;
import io.registrar.tck.plain.PlainStore;
import java.nio.file.Path;
import java.util.concurrent.Executors;

/** Variants of {@link PlainStorageProvider} that do not clean up after an interrupted open. */
final class BrokenOpens {
  private BrokenOpens() {}

  public static class KeepsItsLock extends PlainStorageProvider {
    @Override
    protected PlainStore store(Path file) throws StorageException {
      boolean interrupted = Thread.interrupted();
      PlainStore locked = super.store(file);
      if (interrupted) {
        Thread.currentThread().interrupt();
        throw new UnavailableException("interrupted while reading " + file);
      }
      return locked;
    }
  }

  public static class LeavesAThread extends PlainStorageProvider {
    @Override
    protected PlainStore store(Path file) throws StorageException {
      if (Thread.currentThread().isInterrupted()) {
        Executors.newFixedThreadPool(1, Daemons.named("connector")).execute(() -> {});
        throw new UnavailableException("interrupted while connecting");
      }
      return super.store(file);
    }
  }
}
