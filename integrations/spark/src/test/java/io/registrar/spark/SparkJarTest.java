package io.registrar.spark;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.registrar.zookeeper.Quorum;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** The jar's contents, and one master configured as the manual says. */
@Tag("packaged")
class SparkJarTest {
  private static final String MODE =
      """
      spark.deploy.recoveryMode CUSTOM
      spark.deploy.recoveryMode.factory io.registrar.spark.RegistrarRecoveryModeFactory
      spark.registrar.work_dir registry
      """;

  @TempDir(cleanup = CleanupMode.ON_SUCCESS)
  private Path directory;

  @Test
  void jarShadowsNothingOfSparkOrItsApplications() throws IOException {
    try (ZipFile jar = new ZipFile(SparkHome.JAR.toFile())) {
      List<String> names = jar.stream().map(ZipEntry::getName).toList();
      assertThat(names.stream().filter(it -> !it.matches("META-INF/.*|.*/")))
          .allMatch(it -> it.matches("(io/registrar|org/iq80/leveldb/(impl|table|util))/.*"));
      assertThat(names.stream().filter(it -> it.matches("META-INF/services/.+")))
          .allMatch(it -> it.startsWith("META-INF/services/io.registrar."));
      assertThat(names)
          .contains("META-INF/licences/LICENSE", "META-INF/licences/LIBRARIES.txt")
          .anyMatch(it -> it.matches("META-INF/licences/jackson-core.*/NOTICE"));
    }
  }

  @Test
  void misspeltSettingEndsTheMaster() throws IOException {
    try (SparkHome home = new SparkHome(directory)) {
      String settings = "spark.registrar.storage leveldb\nspark.registrar.admin.prot 0";
      SparkProcess master = home.master("master", 0, MODE + settings);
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
    try (SparkHome home = new SparkHome(directory)) {
      String settings =
          """
          spark.registrar.storage leveldb
          spark.registrar.admin.port 0
          spark.registrar.admin.credentials logins
          """;
      SparkProcess master = home.master("master", 0, MODE + settings);
      String admin = master.await("the admin port is at ");
      master.await("New state: ALIVE");
      for (String path : List.of("/", "/status", "/metrics", "/openapi.json")) {
        assertThat(status(admin + path, "rob")).as(path).isEqualTo(200);
      }
      assertThat(status(admin + "/snapshot?kind=spark", "rob")).isEqualTo(403);
      assertThat(status(admin + "/snapshot?kind=spark", "ann")).isEqualTo(200);
      assertThat(status(admin + "/logging", "ann")).as("without Logback").isEqualTo(501);
      master.signal("TERM");
      assertThat(master.awaitExit()).isEqualTo(143);
      assertThat(master.said("revoked")).isFalse();
    }
  }

  @Test
  @Tag("full")
  void masterLeadsOnZooKeeperWithSparksCurator() throws Exception {
    try (Quorum quorum = Quorum.start(40);
        SparkHome home = new SparkHome(directory)) {
      String settings = "spark.registrar.storage zookeeper\nspark.registrar.options.zk zk://";
      home.master("master", 0, MODE + settings + quorum.addresses() + "/spark")
          .await("New state: ALIVE");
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
