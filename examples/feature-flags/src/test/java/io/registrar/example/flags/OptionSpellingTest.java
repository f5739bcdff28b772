package io.registrar.example.flags;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.registrar.spi.MembershipAdmin;
import io.registrar.spi.RegistryName;
import io.registrar.spi.Storage;
import io.registrar.spi.StorageCatalog;
import io.registrar.spi.StorageException;
import io.registrar.spi.StorageProvider;
import io.registrar.spi.StorageSettings;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Every backend names options as its caller spells them. */
class OptionSpellingTest {
  private static final Duration TIMEOUT = Duration.ofMinutes(1);

  @TempDir private Path work;

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "leveldb | path | x | <registry>=leveldb has no option <path>; it has <leveldb_path>, <",
        "leveldb | leveldb-engine | x | <leveldb_engine>: one of",
        "replicated_log | log-members | 2@127.0.0.1:1 | <log_members> does not name <log_replica_id>=1",
        "replicated_log | log-quorum | 2 | with <log_members>, or omit <log_quorum> and",
        "jdbc | jdbc-user | x | <jdbc_url>=jdbc:postgresql://HOST/DATABASE is needed",
        "jdbc | jdbc-url | jdbc:postgresql://127.0.0.1/d?password=x | give <jdbc_password_file>=PATH",
        "zookeeper | zk | zk://u:%ff@127.0.0.1:1/a | give a <zk_credentials_file>"
      })
  void whenItIsOpened(String storage, String option, String value, String said) {
    assertThatThrownBy(() -> open(storage, Map.of(option, value)))
        .isExactlyInstanceOf(IllegalArgumentException.class)
        .hasMessageContaining(said)
        .hasMessageNotContaining("--");
  }

  @Test
  void whenItIsOpen() throws Exception {
    try (Storage log = open("replicated_log", Map.of())) {
      assertThatThrownBy(log::election).hasMessageEndingWith("with <log_listen>=HOST:PORT");
      assertThatThrownBy(() -> ((MembershipAdmin) log).addMember(2, "127.0.0.1:1", TIMEOUT))
          .hasMessageContaining("restart it with <log_listen>=HOST:PORT");
    }
  }

  @Test
  void whileTheLogWaitsForItsMembers() throws Exception {
    var options = Map.of("log_members", "1@127.0.0.1:0,2@127.0.0.1:0");
    try (Storage log = open("replicated_log", options)) {
      assertThatThrownBy(() -> ((MembershipAdmin) log).addMember(2, "127.0.0.1:1", TIMEOUT))
          .hasMessageContaining("every member of <log_members> can be reached");
    }
  }

  private Storage open(String storage, Map<String, String> given) throws StorageException {
    StorageProvider provider = StorageCatalog.discover().named(storage);
    return provider.open(
        StorageSettings.read(provider, RegistryName.DEFAULT, work, given, it -> "<" + it + ">"),
        TIMEOUT);
  }
}
