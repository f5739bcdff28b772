package io.registrar.log.ensemble;

import static org.assertj.core.api.Assertions.assertThat;

import io.registrar.log.internal.port.MemberAddress;
import io.registrar.log.registry.ReplicatedLogStorageProvider;
import io.registrar.tck.StorageTarget;
import io.registrar.tck.fault.ChildJvm;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tests a member behind a low-bandwidth link. */
@Tag("long")
@Timeout(600)
class SlowNetworkTest {
  private static final Duration LIFE = Duration.ofMinutes(8);
  private static final int RECORDS = 400;

  @TempDir private Path root;

  /** Eight megabytes over eight megabits a second, in answers of up to one. */
  @Test
  void aMemberThatWasAwayCatchesUp() throws Exception {
    try (NamespaceNetwork network = NamespaceNetwork.of(3);
        ChildJvm first = start(network, 1);
        ChildJvm second = start(network, 2)) {
      try (ChildJvm third = start(network, 3)) {
        for (ChildJvm member : List.of(first, second, third)) {
          member.await("opened");
        }
        first.send("write 1");
        first.await("written");
        third.send("read");
        third.await("read 1");
      }
      first.send("write " + RECORDS);
      first.await("written");
      network.slowDown(3, "8mbit");
      try (ChildJvm third = start(network, 3)) {
        third.await("opened");
        third.send("read");
        assertThat(third.readLine()).isEqualTo("read " + RECORDS);
      }
    }
  }

  private ChildJvm start(NamespaceNetwork network, int id) throws IOException {
    StorageTarget target =
        StorageTarget.of(
                ReplicatedLogStorageProvider.class,
                Files.createDirectories(root.resolve(Integer.toString(id))))
            .with("log_replica_id", Integer.toString(id))
            .with("log_members", members(network))
            .with("log_auto_initialize", "true")
            .with("log_insecure", "true");
    return ChildJvm.startBy(
        network.launcher(id), LongTimeoutMember.class, LIFE, List.of(), target.toArguments());
  }

  private static String members(NamespaceNetwork network) {
    return String.join(
        ",",
        List.of(1, 2, 3).stream()
            .map(id -> id + "@" + MemberAddress.write(network.address(id)))
            .toList());
  }
}
