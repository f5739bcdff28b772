package io.registrar.tck.network;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.registrar.tck.StorageTarget;
import io.registrar.tck.wire.ScriptedStorageProvider;
import io.registrar.tck.wire.ServerMistake;
import io.registrar.tck.wire.WireServer;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * A lease that counts from a reply is found. The kits of the wire storages show that others pass.
 */
@Tag("release")
class LateLeaseTrialTest {
  /** On a busy machine the reply may come too late to be used, and that trial shows nothing. */
  private static final int TRIES = 20;

  @Execution(ExecutionMode.CONCURRENT)
  @ParameterizedTest
  @CsvSource({"WINS_FROM_THE_REPLY, 0", "RENEWS_FROM_THE_REPLY, 1"})
  void twoLeadAfterALateReply(ServerMistake mistake, int request, @TempDir Path directory)
      throws IOException {
    try (WireServer server = new WireServer()) {
      StorageTarget target =
          at(StorageTarget.of(ScriptedStorageProvider.class, directory), server.address())
              .with(ScriptedStorageProvider.MISTAKE.name(), mistake.name());
      ProxiedEngine engine =
          new ProxiedEngine(
              target,
              () -> target,
              server.address(),
              LateLeaseTrialTest::at,
              Optional.empty(),
              Optional.empty());

      assertThatThrownBy(
              () -> {
                for (int n = 0; n < TRIES; n++) {
                  LateLeaseTrial.ALL.get(request).play(engine, target.named("try-" + n));
                }
              })
          .hasMessageContaining("rule 8.1: far and rival lead at once");
    }
  }

  private static StorageTarget at(StorageTarget target, InetSocketAddress address) {
    return target.with(ScriptedStorageProvider.PORT.name(), Integer.toString(address.getPort()));
  }
}
