package io.registrar.spark;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InvalidClassException;
import java.io.ObjectInputFilter;
import java.io.ObjectInputStream;
import java.io.ObjectOutputStream;
import java.io.Serializable;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Map;
import org.apache.spark.SparkConf;
import org.apache.spark.internal.config.Deploy;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SparkSettingsTest {
  private final SparkConf conf = new SparkConf(false);
  @TempDir private Path directory;

  @BeforeEach
  void configure() {
    conf.set("spark.registrar.storage", "replicated_log")
        .set("spark.registrar.work-dir", directory.resolve("work").toString())
        .set("spark.registrar.options.log_members", "1@127.0.0.1:1");
  }

  @Test
  void newWorkDirectoryIsPrivate() throws IOException {
    SparkSettings.read(conf);
    assertThat(Files.getPosixFilePermissions(directory.resolve("work")))
        .allMatch(it -> it.name().startsWith("OWNER"));
  }

  @ParameterizedTest
  @CsvSource({
    "spark.registrar.storage, , spark.registrar.storage is missing",
    "spark.registrar.work-dir, , spark.registrar.work_dir is missing",
    "spark.registrar.options.log_members, , spark.registrar.options.log_members is missing",
    "spark.registrar.work_dir, other, is given in two spellings",
    "spark.registrar.storge, jdbc, spark.registrar.storge is not",
    "spark.registrar.log_replica_id, 1, spark.registrar.log_replica_id is not",
    "spark.registrar.storage, log, replicated_log",
    "spark.registrar.options.log_replica, 1, log_replica_id",
    "spark.registrar.options.log_replica_id, one, log_replica_id",
    "spark.registrar.crash_detection, 5052, spark.registrar.crash_detection: expected HOST:PORT",
    "spark.registrar.name, a/b, a/b",
    "spark.deploy.recoverySerializationFilter, '', recoverySerializationFilter is empty",
  })
  void wrongSettingIsNamed(String key, String value, String message) {
    SparkConf wrong = value == null ? conf.remove(key) : conf.set(key, value);
    assertThatIllegalArgumentException()
        .isThrownBy(() -> SparkSettings.read(wrong))
        .withMessageContaining(message);
  }

  @Test
  void workDirectoryThatCannotBeEncodedNamesTheLocale() {
    conf.set("spark.registrar.work-dir", "B" + Character.MIN_SURROGATE + "ro");
    assertThatIllegalArgumentException()
        .isThrownBy(() -> SparkSettings.read(conf))
        .withMessageContaining("LC_ALL");
  }

  @Test
  void crashDetectionReachesTheElector() throws IOException {
    try (ServerSocket taken = new ServerSocket(0, 1, InetAddress.getByName("127.0.0.1"))) {
      conf.set("spark.registrar.crash-detection", "127.0.0.1:" + taken.getLocalPort());
      SparkSettings settings = SparkSettings.read(conf);
      assertThatThrownBy(() -> settings.elector().apply(settings.storage()).start())
          .hasMessageContaining("crash detection cannot listen");
    }
  }

  @Test
  void loginsMakeRecordsPrivateUnlessToldOtherwise() throws IOException {
    assertThat(SparkSettings.read(conf).admin()).isEmpty();
    conf.set("spark.registrar.admin.credentials", "file");
    assertThat(SparkSettings.read(conf).admin()).containsEntry("private_kinds", "spark");
    conf.set("spark.registrar.admin.private-kinds", "");
    assertThat(SparkSettings.read(conf).admin()).containsEntry("private_kinds", "");
  }

  @Test
  void certificatesMakeRecordsPrivateToo() throws IOException {
    conf.set("spark.registrar.admin.tls-ca", "file");
    assertThat(SparkSettings.read(conf).admin()).containsEntry("private_kinds", "spark");
    conf.set("spark.registrar.admin.authenticate-http-readwrite", "false");
    assertThat(SparkSettings.read(conf).admin()).doesNotContainKey("private_kinds");
  }

  @Test
  void recoveryMayTakeLongerThanSparkWaits() throws IOException {
    assertThat(SparkSettings.read(conf).recoverWithin()).hasSeconds(70);
    conf.set("spark.worker.timeout", "100");
    assertThat(SparkSettings.read(conf).recoverWithin()).hasSeconds(110);
    conf.set(Deploy.RECOVERY_TIMEOUT().key(), "5min");
    assertThat(SparkSettings.read(conf).recoverWithin()).hasSeconds(310);
  }

  @ParameterizedTest
  @CsvSource({
    "jdbc, jdbc:mariadb://db/spark, mariadb-java-client",
    "jdbc, jdbc:mysql://db/spark, mariadb-java-client",
    "zookeeper, '', too old in this Spark",
  })
  void missingLibraryIsNamed(String storage, String url, String message) {
    Map<String, String> options = Map.of("jdbc_url", url);
    ClassLoader none = ClassLoader.getPlatformClassLoader();
    assertThatIllegalArgumentException()
        .isThrownBy(() -> BorrowedLibraries.require(storage, options, none))
        .withMessageContaining(message);
    BorrowedLibraries.require(storage, options, getClass().getClassLoader());
  }

  @Test
  void filterIsSparksOwn() {
    assertThat(Deploy.RECOVERY_SERIALIZATION_FILTER().key()).isEqualTo(SparkSettings.FILTER);
    assertThat(Deploy.RECOVERY_SERIALIZATION_FILTER().defaultValueString())
        .isEqualTo(SparkSettings.DEFAULT_FILTER);
  }

  @Test
  void aClassMustPassSparksFilterAndTheJvms() throws IOException {
    record Foreign() implements Serializable {}
    record BarredEverywhere() implements Serializable {}
    // It cannot be taken back, and so names a class that no other test has.
    ObjectInputFilter.Config.setSerialFilter(
        ObjectInputFilter.Config.createFilter("!" + BarredEverywhere.class.getName()));

    assertThat(isRead(new ArrayList<String>())).isTrue();
    assertThat(isRead(new Foreign())).isFalse();
    conf.set(SparkSettings.FILTER, "*");
    assertThat(isRead(new Foreign())).isTrue();
    assertThat(isRead(new BarredEverywhere())).isFalse();
  }

  private boolean isRead(Serializable value) throws IOException {
    var bytes = new ByteArrayOutputStream();
    try (var out = new ObjectOutputStream(bytes)) {
      out.writeObject(value);
    }
    try (var in = new ObjectInputStream(new ByteArrayInputStream(bytes.toByteArray()))) {
      in.setObjectInputFilter(SparkSettings.read(conf).filter());
      return catchThrowableOfType(InvalidClassException.class, in::readObject) == null;
    }
  }
}
