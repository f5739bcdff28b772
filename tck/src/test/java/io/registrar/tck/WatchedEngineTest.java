package io.registrar.tck;

import static org.assertj.core.api.Assertions.assertThat;

import io.registrar.tck.wire.WireServer;
import io.registrar.tck.wire.WireStorageProvider;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A correct restart is accepted although the connection to its address lives on. */
@Tag("release")
class WatchedEngineTest {
  @Test
  void aRestartBehindAPoolerIsSeenByItsReads(@TempDir Path directory) throws Exception {
    ServerSocket pooler = new ServerSocket(0, 10, InetAddress.getLoopbackAddress());
    try (WatchedEngine engine = new WatchedEngine(new Pooled(new WireServer(), pooler))) {
      StorageTarget target = engine.target(directory);
      engine.restart();
      assertThat(engine.mustHaveRestarted(target))
          .isEqualTo("2 restarts, which ended no connection but disturbed reads");
    }
  }

  /** The pooler only keeps connections open; the storage has one to the server. */
  private record Pooled(WireServer server, ServerSocket pooler)
      implements Faults.RestartableEngine {
    @Override
    public StorageTarget target(Path directory) {
      return StorageTarget.of(WireStorageProvider.class, directory)
          .with(WireStorageProvider.PORT.name(), Integer.toString(server.address().getPort()));
    }

    @Override
    public InetSocketAddress address() {
      return (InetSocketAddress) pooler.getLocalSocketAddress();
    }

    @Override
    public void restart() throws IOException {
      server.restart();
    }

    @Override
    public void close() throws IOException {
      try (pooler) {
        server.close();
      }
    }
  }
}
