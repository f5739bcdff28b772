package io.registrar.spark;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.registrar.fixture.process.Program;
import io.registrar.fixture.sql.MySqlServer;
import io.registrar.fixture.zookeeper.Quorum;
import java.io.IOException;
import java.net.URI;
import java.net.URL;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import org.apache.spark.SparkConf;
import org.apache.spark.deploy.master.DriverInfo;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.mariadb.jdbc.Driver;

/** The jar's contents, and one master configured as the manual says. */
@Tag("packaged")
class SparkJarTest {
  private static final String MODE =
      """
      spark.deploy.recoveryMode CUSTOM
      spark.deploy.recoveryMode.factory io.registrar.spark.RegistrarRecoveryModeFactory
      spark.registrar.work_dir registry
      """;

  private static final Map<String, String> UNRELOCATED =
      Map.of(
          "io/registrar/.*", "ours, with the relocated libraries in spark/internal",
          "META-INF/(?!.*[.]class$).*", "licences, and service files, which are checked below");

  @TempDir(cleanup = CleanupMode.ON_SUCCESS)
  private Path directory;

  @Test
  void jarShadowsNothingOfSparkOrItsApplications() throws IOException {
    try (ZipFile jar = new ZipFile(SparkHome.JAR.toFile())) {
      List<String> names = jar.stream().map(ZipEntry::getName).toList();
      assertThat(names.stream().filter(it -> !it.endsWith("/")))
          .as("relocate a library in pom.xml, or list it here with the reason: %s", UNRELOCATED)
          .allMatch(name -> UNRELOCATED.keySet().stream().anyMatch(name::matches));
      assertThat(names.stream().filter(it -> it.matches("META-INF/services/.+")))
          .allMatch(it -> it.startsWith("META-INF/services/io.registrar."));
    }
  }

  /** With the old name, it would quietly leave the port to name files by the default locale. */
  @Test
  void loaderOfLevelDbsPortKnowsTheRelocatedName() throws IOException {
    try (ZipFile jar = new ZipFile(SparkHome.JAR.toFile())) {
      assertThat(
              jar.getInputStream(
                  jar.getEntry("io/registrar/leveldb/internal/javaengine/JavaEngineLoader.class")))
          .asString(ISO_8859_1)
          .contains("spark.internal.org.iq80.leveldb.", "spark/internal/org/iq80/leveldb/impl/");
    }
  }

  /** Spark throws on a driver without a description, after it has read all records. */
  @Test
  void masterWhoseRecoveryFailsInSparksCodeExits() throws IOException {
    SparkConf conf =
        new SparkConf(false)
            .set("spark.registrar.storage", "leveldb")
            .set("spark.registrar.work_dir", directory.resolve("registry").toString());
    try (RecordingMaster earlier = new RecordingMaster(SparkSettings.read(conf))) {
      earlier.await("elected").engine.addDriver(new DriverInfo(0, "driver-1", null, null));
    }
    try (SparkHome home = new SparkHome(directory, SparkBuild.NEWEST, SparkHome.UNVERIFIED)) {
      String settings =
          """
          spark.registrar.storage leveldb
          spark.registrar.options.leveldb_engine java
          spark.deploy.recoveryTimeout 1
          """;
      Program master = home.master("master", 0, MODE + settings);
      assertThat(master.awaitExit()).isEqualTo(1);
      assertThat(master.await("the master stops: "))
          .contains("Spark's recovery has failed", "COMPLETING_RECOVERY");
    }
  }

  @Test
  void misspeltSettingEndsTheMaster() throws IOException {
    try (SparkHome home = new SparkHome(directory, SparkBuild.NEWEST, SparkHome.UNVERIFIED)) {
      String settings = "spark.registrar.storage leveldb\nspark.registrar.admin.prot 0";
      Program master = home.master("master", 0, MODE + settings);
      assertThat(master.awaitExit()).isEqualTo(1);
      assertThat(master.await("the master stops: ")).contains("has no option prot");
    }
  }

  @Test
  void masterOnLevelDbServesItsAdminPortAndEndsOnSigterm() throws Exception {
    String hash =
        HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256").digest("s".getBytes(UTF_8)));
    Files.write(
        directory.resolve("logins"),
        List.of("ann administrator sha256:" + hash, "rob reader sha256:" + hash));
    try (SparkHome home = new SparkHome(directory, SparkBuild.NEWEST)) {
      String settings =
          """
          spark.registrar.storage leveldb
          spark.registrar.admin.port 0
          spark.registrar.admin.credentials logins
          """;
      Program master = home.master("master", 0, MODE + settings);
      String admin = master.await("the admin port is at ");
      master.await("New state: ALIVE");
      for (String path : List.of("/", "/status", "/metrics", "/openapi.json")) {
        assertThat(status(admin + path, "rob")).as(path).isEqualTo(200);
      }
      assertThat(status(admin + "/snapshot?kind=spark", "rob")).isEqualTo(403);
      assertThat(status(admin + "/snapshot?kind=spark", "ann")).isEqualTo(200);
      assertThat(status(admin + "/logging", "ann")).as("without Logback").isEqualTo(501);
      assertThat(master.terminate()).isEqualTo(143);
      assertThat(master.said("revoked")).isFalse();
    }
  }

  @Test
  @Tag("long")
  void masterLeadsOnZooKeeperWithSparksCurator() throws Exception {
    try (Quorum quorum = Quorum.start(40);
        SparkHome home = new SparkHome(directory, SparkBuild.NEWEST)) {
      String settings = "spark.registrar.storage zookeeper\nspark.registrar.options.zk zk://";
      home.master("master", 0, MODE + settings + quorum.addresses() + "/spark")
          .await("New state: ALIVE");
    }
  }

  @ParameterizedTest
  @EnumSource(names = "NEWEST", mode = EnumSource.Mode.EXCLUDE)
  @Tag("long")
  void olderSparkLeadsOnLevelDb(SparkBuild build) throws IOException {
    try (SparkHome home = new SparkHome(directory, build)) {
      String settings = "spark.registrar.storage leveldb\nspark.registrar.options.leveldb_engine ";
      for (String engine : List.of("native", "java")) {
        Program master = home.master(engine, 0, MODE + settings + engine);
        master.await("New state: ALIVE");
        master.kill();
      }
    }
  }

  @ParameterizedTest
  @EnumSource(names = {"V3_5_SCALA_2_12", "V3_5_SCALA_2_13"})
  @Tag("long")
  void sparkWithAnOldCuratorRefusesZooKeeper(SparkBuild build) throws IOException {
    try (SparkHome home = new SparkHome(directory, build)) {
      Program refused = home.master("refused", 0, MODE + "spark.registrar.storage zookeeper");
      assertThat(refused.awaitExit()).isEqualTo(1);
      assertThat(refused.await("the master stops: "))
          .contains("Curator", "too old in this Spark", "Spark 4.0");
    }
  }

  @ParameterizedTest
  @EnumSource(names = {"NEWEST", "V3_5_SCALA_2_12"})
  @Tag("long")
  void masterLeadsOnMariaDbOnceItHasTheDriver(SparkBuild build) throws Exception {
    MySqlServer server = MySqlServer.shared(MySqlServer.Flavour.MARIADB);
    StringBuilder settings = new StringBuilder(MODE + "spark.registrar.storage jdbc\n");
    server
        .options(server.url(server.createDatabase()))
        .forEach(
            (key, value) -> settings.append("spark.registrar.options." + key + " " + value + "\n"));
    try (SparkHome home = new SparkHome(directory, build)) {
      Program without = home.master("without", 0, settings.toString());
      assertThat(without.awaitExit()).isEqualTo(1);
      assertThat(without.await("the master stops: ")).contains("mariadb-java-client", "/jars");
      URL driver = Driver.class.getProtectionDomain().getCodeSource().getLocation();
      home.install(Path.of(driver.toURI()));
      home.master("with", 0, settings.toString()).await("New state: ALIVE");
    }
  }

  private static int status(String url, String user) throws Exception {
    String login = Base64.getEncoder().encodeToString((user + ":s").getBytes(UTF_8));
    HttpRequest request =
        HttpRequest.newBuilder(URI.create(url)).header("Authorization", "Basic " + login).build();
    return HttpClient.newHttpClient()
        .send(request, HttpResponse.BodyHandlers.discarding())
        .statusCode();
  }
}
