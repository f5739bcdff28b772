package io.registrar.log.registry;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.registrar.fixture.net.FreePorts;
import io.registrar.log.internal.LogFactory;
import io.registrar.log.internal.port.LogPaths;
import io.registrar.log.node.LogOptions;
import io.registrar.spi.Floor;
import io.registrar.spi.OptionSpelling;
import io.registrar.spi.RegistryName;
import io.registrar.spi.Storage;
import io.registrar.spi.StorageException;
import io.registrar.spi.StorageSettings;
import io.registrar.spi.UnavailableException;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A log on several hosts is founded only with a permission on the founder's volume. */
class FoundingTest {
  private static final Duration SOON = Duration.ofMinutes(1);

  @TempDir private Path home;

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "2@a:1,3@b:1                                 | 2 |       | IF_PERMITTED",
        "2@a:1,3@b:1                                 | 3 |       | ALLOWED",
        "2@a:1,3@b:1                                 | 2 | true  | ALLOWED",
        "2@a:1,3@b:1                                 | 3 | false | REFUSED",
        "1@a:1                                       | 1 |       | ALLOWED",
        "1@a:1,2@A:2                                 | 1 |       | ALLOWED",
        "1@localhost:1,2@127.0.0.2:1,3@[::1]:2       | 1 |       | ALLOWED",
        "1@127.0.0.1:1,2@10.0.0.2:1                  | 1 |       | IF_PERMITTED"
      })
  void whoNeedsIt(String members, int self, String chosen, LogOptions.Beginning expected) {
    Map<String, String> flags = new HashMap<>(Map.of("log_insecure", "true"));
    if (chosen != null) {
      flags.put("log_auto_initialize", chosen);
    }
    assertThat(options(members, self, flags).beginning()).isEqualTo(expected);
  }

  @Test
  void aFounderWaitsForThePermissionAndUsesItUp() throws Exception {
    String members = "1@127.0.0.1:" + FreePorts.next() + ",2@127.0.0.1:" + FreePorts.next();
    LogPaths paths = LogPaths.in(home.resolve("1"), RegistryName.DEFAULT.text());
    try (Storage second = open(options(members, 2, Map.of()))) {
      try (Storage first = openFounder(members)) {
        assertThatThrownBy(() -> first.acquire("m", Floor.NONE, Duration.ofSeconds(2)))
            .isInstanceOf(UnavailableException.class)
            .hasMessageMatching(".*volume is mounted.*new cluster.*registrar log init.*");
        assertThatThrownBy(() -> LogFactory.permitFounding(paths)).isInstanceOf(IOException.class);
      }

      LogFactory.permitFounding(paths);
      try (Storage first = openFounder(members)) {
        first.acquire("m", Floor.NONE, SOON).close();
        second.read(SOON).close();
      }
    }

    assertThat(paths.ensembleFile()).content().contains("ensemble=").doesNotContain("may_found");
    assertThatThrownBy(() -> LogFactory.permitFounding(paths)).hasMessageContaining("already");
  }

  /** As on a host of its own. */
  private Storage openFounder(String members) throws StorageException {
    LogOptions it = options(members, 1, Map.of());
    return open(
        new LogOptions(
            it.directory(),
            it.memory(),
            it.self(),
            it.listen(),
            it.members(),
            it.security(),
            it.pace(),
            LogOptions.Beginning.IF_PERMITTED));
  }

  private static Storage open(LogOptions options) throws StorageException {
    return ReplicatedLogStorageProvider.open(options, OptionSpelling.KEYS, SOON);
  }

  private LogOptions options(String members, int self, Map<String, String> more) {
    Map<String, String> flags = new HashMap<>(more);
    flags.put("log_members", members);
    flags.put("log_replica_id", Integer.toString(self));
    return LogFlags.read(
        StorageSettings.read(
            new ReplicatedLogStorageProvider(),
            RegistryName.DEFAULT,
            home.resolve(Integer.toString(self)),
            flags));
  }
}
