package io.registrar.spark;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.registrar.Principal;
import io.registrar.Registrar;
import io.registrar.RegistrarOptions;
import io.registrar.leader.StorageSource;
import io.registrar.record.MasterInfo;
import io.registrar.record.RecordType;
import io.registrar.spi.RegistryName;
import io.registrar.spi.Snapshot;
import io.registrar.spi.Storage;
import io.registrar.spi.StoredRecord;
import java.lang.reflect.Modifier;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.spark.SparkConf;
import org.apache.spark.deploy.master.StandaloneRecoveryModeFactory;
import org.apache.spark.serializer.Serializer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The class, the properties and the records of release 36e527b. Add to these; change nothing. */
@Timeout(120)
class SparkPromisesTest {
  private record Released(String name, String base64) {}

  /** The serialized text {@code a??>>~}, whose Base64 differs in each of its dialects. */
  private static final Released APP = new Released("app_1", "rO0ABXQABmE/Pz4+fg==");

  private static final String VALUE = "a??>>~";

  @TempDir private Path work;

  @Test
  void sparkFindsTheFactoryByItsName() throws Exception {
    Class<?> factory = Class.forName("io.registrar.spark.RegistrarRecoveryModeFactory");
    assertThat(Modifier.isPublic(factory.getModifiers())).isTrue();
    assertThat(factory).isAssignableTo(StandaloneRecoveryModeFactory.class);
    assertThat(factory.getConstructor(SparkConf.class, Serializer.class)).isNotNull();
  }

  @Test
  void everyPropertyHasItsEffect() throws Exception {
    SparkSettings settings =
        SparkSettings.read(
            conf().set("spark.registrar.name", "east").set("spark.registrar.admin.port", "0"));
    assertThat(settings.admin()).isEqualTo(Map.of("port", "0"));
    persist(settings);
    assertThat(stored(new RegistryName("east"))).containsOnlyKeys("app_1");
    assertThat(stored(RegistryName.DEFAULT)).isEmpty();
  }

  @Test
  void recordsAreWrittenAsTheReleaseReadsThem() throws Exception {
    SparkSettings settings = SparkSettings.read(conf());
    persist(settings);
    assertThat(stored(RegistryName.DEFAULT))
        .isEqualTo(Map.of("app_1", "{\"name\":\"app_1\",\"base64\":\"" + APP.base64() + "\"}"));
    assertThat(work.resolve("registry.witness")).exists();
  }

  @Test
  void recordsOfTheReleaseAreRead() throws Exception {
    RecordType<Released> type = RecordType.json("spark", Released.class, Released::name);
    var options = RegistrarOptions.leading(new MasterInfo("old", "", "", "")).types(List.of(type));
    try (Storage storage = open(RegistryName.DEFAULT);
        Registrar registrar = Registrar.recover(storage, options.build())) {
      registrar
          .applyAndWait(
              edit -> {
                edit.put(type, APP);
                return "";
              },
              Principal.MASTER)
          .result();
    }
    try (RecordingMaster master = new RecordingMaster(SparkSettings.read(conf()))) {
      assertThat(master.await("elected").read("app_")).containsExactly(VALUE);
    }
  }

  private SparkConf conf() {
    return new SparkConf(false)
        .set("spark.registrar.storage", "leveldb")
        .set("spark.registrar.work_dir", work.toString())
        .set("spark.registrar.options.leveldb_path", work.resolve("data").toString());
  }

  private static void persist(SparkSettings settings) {
    try (RecordingMaster master = new RecordingMaster(settings)) {
      master.await("elected").engine.persist(APP.name(), VALUE);
    }
  }

  private Storage open(RegistryName name) throws Exception {
    Map<String, String> options = Map.of("leveldb_path", work.resolve("data").toString());
    return StorageSource.named("leveldb", name, work, options).open();
  }

  private Map<String, String> stored(RegistryName name) throws Exception {
    Map<String, String> values = new HashMap<>();
    try (Storage storage = open(name);
        Snapshot snapshot = storage.read(Duration.ofMinutes(1))) {
      for (Optional<StoredRecord> it = snapshot.next(); it.isPresent(); it = snapshot.next()) {
        if (it.get().key().kind().equals("spark")) {
          values.put(it.get().key().id(), new String(it.get().value(), UTF_8));
        }
      }
    }
    return values;
  }
}
