package io.registrar.log.registry;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.registrar.log.net.Security;
import io.registrar.log.paxos.MemberId;
import io.registrar.spi.RegistryName;
import io.registrar.spi.Storage;
import io.registrar.spi.StorageSettings;
import java.nio.file.Path;
import java.time.Duration;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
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

  @Test
  void noMixOfTheFlagsGivesLessSecurityThanWasAskedFor() {
    List<String> names = List.of("log_tls_cert", "log_tls_key", "log_tls_ca", "log_insecure");
    Security.MutualTls tls =
        new Security.MutualTls(
            directory.resolve("cert"), directory.resolve("key"), directory.resolve("ca"));
    List<Object> values = List.of(tls.certificate(), tls.key(), tls.authority(), true);
    Map<Integer, Security> valid =
        Map.of(0, new Security.LoopbackOnly(), 0b0111, tls, 0b1000, new Security.Insecure());
    for (int mix = 0; mix < 1 << names.size(); mix++) {
      Map<String, String> flags = new TreeMap<>();
      BitSet.valueOf(new long[] {mix}).stream()
          .forEach(i -> flags.put(names.get(i), values.get(i).toString()));
      if (valid.containsKey(mix)) {
        assertThat(LogFlags.read(settings(flags)).security()).isEqualTo(valid.get(mix));
      } else {
        assertThatThrownBy(() -> LogFlags.read(settings(flags)), "%s", flags)
            .isInstanceOf(IllegalArgumentException.class)
            .hasMessageContaining("--log_tls_cert");
      }
    }
  }

  private Storage open(Map<String, String> flags) throws Exception {
    return new ReplicatedLogStorageProvider().open(settings(flags), CALL);
  }

  private StorageSettings settings(Map<String, String> flags) {
    return StorageSettings.read(
        new ReplicatedLogStorageProvider(), RegistryName.DEFAULT, directory, flags);
  }
}
