package io.registrar.tck.network;

import io.registrar.spi.Storage;
import io.registrar.spi.StorageException;
import io.registrar.tck.StorageTarget;
import io.registrar.tck.fault.TcpProxy;
import io.registrar.tck.history.PatientOpen;
import java.io.IOException;

/** A third storage of a trial, which wins an election and then loses its network for good. */
record CutOffLeader(TcpProxy proxy, Storage storage) implements AutoCloseable {
  static CutOffLeader open(ProxiedEngine engine, StorageTarget target)
      throws IOException, StorageException {
    TcpProxy proxy = TcpProxy.to(engine.address());
    try {
      return new CutOffLeader(
          proxy, PatientOpen.of(engine.detour().through(target, proxy.address())));
    } catch (StorageException | RuntimeException e) {
      proxy.close();
      throw e;
    }
  }

  /** Heals the network first, so that closing does not wait for a timeout. Idempotent. */
  @Override
  public void close() throws IOException {
    try (proxy) {
      proxy.heal();
      storage.close();
    }
  }
}
