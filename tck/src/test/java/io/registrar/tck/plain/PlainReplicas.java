package io.registrar.tck.plain;

import io.registrar.spi.RegistryName;
import io.registrar.spi.StorageException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** Two copies in memory of a plain storage's file, which is their primary. Thread-safe. */
public final class PlainReplicas {
  public static final int COUNT = 2;

  private static final Map<Path, PlainReplicas> CONTROLLED = new ConcurrentHashMap<>();

  private final PlainContents[] copies = new PlainContents[COUNT];
  private final boolean[] stalled = new boolean[COUNT];
  private PlainContents primary = PlainContents.empty();

  /** Makes these the replicas of the registry in this work directory. */
  public void serve(Path directory) {
    CONTROLLED.put(directory, this);
  }

  /** Those that a test controls, or else new ones that always keep up. */
  static PlainReplicas of(Path directory) {
    return CONTROLLED.getOrDefault(directory, new PlainReplicas());
  }

  synchronized void ship(PlainContents written) {
    primary = written;
    for (int i = 0; i < COUNT; i++) {
      copies[i] = stalled[i] ? copies[i] : written;
    }
  }

  synchronized PlainContents copy(int replica) {
    return copies[replica];
  }

  /** What a majority has: the primary and the replica that is furthest ahead. */
  synchronized PlainContents safe() {
    return copies[copies[0].version() >= copies[1].version() ? 0 : 1];
  }

  public synchronized void stall(int replica) {
    stalled[replica] = true;
  }

  public synchronized void resume() {
    Arrays.fill(stalled, false);
    ship(primary);
  }

  /** Overwrites the file of the default registry, which must be closed, with a replica's copy. */
  public synchronized void failOver(Path directory) throws IOException, StorageException {
    Path file =
        directory
            .resolve(PlainStorageProvider.DIRECTORY)
            .resolve(new PlainStorageProvider().fileName(RegistryName.DEFAULT.text()));
    primary = safe();
    try (PlainStore store = PlainFile.lock(file)) {
      store.write(primary);
    }
    resume();
  }

  /** Forgets these replicas. */
  public void stop() {
    CONTROLLED.values().remove(this);
  }
}
