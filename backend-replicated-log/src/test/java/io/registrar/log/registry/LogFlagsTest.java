package io.registrar.log.registry;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.registrar.log.paxos.MemberId;
import io.registrar.spi.RegistryName;
import io.registrar.spi.Storage;
import io.registrar.spi.StorageSettings;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** What the flags are checked for before anything is begun with them. */
@Timeout(120)
class LogFlagsTest {
  private static final Duration CALL = Duration.ofSeconds(60);

  @TempDir private Path directory;

  @Test
  void aQuorumIsJustMoreThanHalfOfTheMembers() {
    Set<MemberId> three = new TreeSet<>(Set.of(new MemberId(1), new MemberId(2), new MemberId(3)));
    assertThat(QuorumFlag.warning(settings(Map.of()), three)).isEmpty();
    assertThat(QuorumFlag.warning(settings(Map.of("log_quorum", "2")), three)).isEmpty();
    assertThat(QuorumFlag.warning(settings(Map.of("log_quorum", "1")), three).orElseThrow())
        .contains("--log_quorum=1 is ignored", "1, 2, 3, and 2 of them must agree")
        .contains("registrar member add");
  }

  /** A quorum flag in a unit file may predate a change of membership. */
  @Test
  void outdatedQuorumDoesNotPreventAStart() throws Exception {
    open(Map.of("log_quorum", "1")).close();
    try (Storage again = open(Map.of("log_quorum", "2"))) {
      assertThat(again.gauges()).containsEntry("log_ensemble_size", 1L);
    }
  }

  /** Three masters with Apache Mesos's flags would each lead a log of their own. */
  @Test
  void noSingleMemberBootstrapIfFlagsImplySeveral() throws Exception {
    for (int start = 1; start <= 2; start++) {
      assertThatThrownBy(() -> open(Map.of("log_quorum", "2")))
          .isInstanceOf(IllegalArgumentException.class)
          .hasMessageContaining("--log_members")
          .hasMessageContaining("registrar member add");
    }
    open(Map.of()).close();
  }

  private Storage open(Map<String, String> flags) throws Exception {
    return new ReplicatedLogStorageProvider().open(settings(flags), CALL);
  }

  private StorageSettings settings(Map<String, String> flags) {
    return StorageSettings.read(
        new ReplicatedLogStorageProvider(), RegistryName.DEFAULT, directory, flags);
  }
}
