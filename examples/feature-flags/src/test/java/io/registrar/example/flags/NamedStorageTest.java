package io.registrar.example.flags;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.registrar.leader.StorageSource;
import io.registrar.spi.IncompatibleException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** An application's mistakes are reported in its own terms, with every backend at hand. */
class NamedStorageTest {
  @TempDir private Path work;

  @ParameterizedTest
  @CsvSource({
    "leveldb, level-path, x, storage=leveldb has no option level-path; it has leveldb_path",
    "leveldb, leveldb-engine, x, leveldb_engine: one of",
    "replicated_log, log-members, 2@127.0.0.1:1, log_members does not name log_replica_id=1",
    "replicated_log, log_tls-key, x, 'log_tls_cert, log_tls_key and log_tls_ca must'",
    "replicated_log, log_quorum, 2, log_quorum=2",
    "jdbc, jdbc-user, x, jdbc_url=",
    "zookeeper, zk-access, open, zk=zk://"
  })
  void errorsNameOptions(String storage, String option, String value, String start) {
    assertThatThrownBy(() -> StorageSource.named(storage, work, Map.of(option, value)).open())
        .isExactlyInstanceOf(IllegalArgumentException.class)
        .hasMessageStartingWith(start)
        .hasMessageNotContaining("--");
  }

  @ParameterizedTest
  @ValueSource(strings = {"--log_quorum", "2 --log_members=$1", "--registry=jdbc", "--"})
  void valuesAreQuotedAsGiven(String value) {
    assertThatThrownBy(
            () -> StorageSource.named("replicated_log", work, Map.of("log_quorum", value)))
        .hasMessageStartingWith("log_quorum: ")
        .hasMessageEndingWith("got '" + value + "'");
  }

  @Test
  void aStorageExceptionKeepsItsTypeAndItsPaths() throws Exception {
    Path odd = Files.createDirectory(work.resolve("a --leveldb_path"));
    Files.createFile(odd.resolve("registry.leveldb"));
    assertThatThrownBy(StorageSource.named("leveldb", odd, Map.of())::open)
        .isInstanceOf(IncompatibleException.class)
        .hasMessageStartingWith(odd.toString())
        .hasMessageContaining("check leveldb_path,");
  }

  @Test
  void twoSpellingsOfOneOptionAreRefused() {
    Map<String, String> both = Map.of("leveldb-engine", "java", "leveldb_engine", "java");
    assertThatThrownBy(() -> StorageSource.named("leveldb", work, both))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageContaining("leveldb_engine is given in two spellings");
  }
}
