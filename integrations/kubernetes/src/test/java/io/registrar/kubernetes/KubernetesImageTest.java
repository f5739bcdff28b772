package io.registrar.kubernetes;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.kubernetes.client.openapi.models.V1PodSecurityContext;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Builds the archive's Dockerfile with buildah, and runs the image with Podman. */
@Tag("release")
class KubernetesImageTest {
  private static final Pattern LEADS = Pattern.compile(" leads at (?:http://)?(\\S+:\\d+)");

  /** What any container needs: namespaces, and a layered file system. */
  private static final String PROBE =
      "mkdir lower upper work merged && unshare --mount --net --pid --ipc --uts --fork"
          + " mount -t overlay -o lowerdir=lower,upperdir=upper,workdir=work overlay merged";

  @TempDir private static Path directory;
  private static KubernetesManifest manifest;

  @BeforeAll
  static void build() throws Exception {
    assumeTrue(succeeds(PROBE), "this machine allows no containers, or not to this user");
    assumeTrue(
        succeeds("command -v buildah && command -v podman && command -v crun"),
        "install buildah, podman and crun");
    manifest = KubernetesManifest.parse(Files.readString(Path.of("registrar.yaml")));
    String archive = System.getProperty("registrar.archive");
    ProcessBuilder build =
        new ProcessBuilder("bash", "src/test/sh/image.sh", archive, directory.toString());
    build.environment().put("STORE_ONLY", "1");
    build.environment().put("JAVA_HOME", System.getProperty("java.home"));
    outputOf(build);
  }

  @Test
  void thePodsUserRunsTheImageAndOwnsItsData() throws Exception {
    V1PodSecurityContext user = manifest.pod().getSecurityContext();
    String said = outputOf(container("registrar", "sh", "-c", "id -u; id -g; ls -ldn /data"));
    assertThat(said)
        .contains(user.getRunAsUser() + "\n" + user.getRunAsGroup() + "\n")
        .contains(" " + user.getRunAsUser() + " " + user.getRunAsGroup() + " ");
  }

  @Test
  void aMasterOnASmallMachineLeadsWithoutTheSerialCollectorAndStopsOnSigterm() throws Exception {
    String options =
        manifest.container().getEnv().stream()
            .filter(variable -> variable.getName().equals("REGISTRAR_JAVA_OPTS"))
            .findFirst()
            .orElseThrow()
            .getValue();
    Path log = directory.resolve("master.log");
    Process master =
        container(
                "--read-only",
                "--cap-drop=ALL",
                "--volume=/data",
                "--env=REGISTRAR_JAVA_OPTS=-XX:ActiveProcessorCount=1 -Xlog:gc " + options,
                "registrar",
                "reference-master",
                "--port=0",
                "--work_dir=/data/master")
            .redirectErrorStream(true)
            .redirectOutput(log.toFile())
            .start();
    try {
      await()
          .atMost(Duration.ofMinutes(2))
          .untilAsserted(() -> assertThat(log).content().containsPattern(LEADS));
      assertThat(log).content().contains("Using G1");
      Matcher leader = LEADS.matcher(Files.readString(log));
      assertThat(leader.find()).isTrue();
      HttpRequest admit =
          HttpRequest.newBuilder(URI.create("http://" + leader.group(1) + "/agents/a1"))
              .PUT(BodyPublishers.ofString("{\"hostname\":\"h\",\"port\":5051}"))
              .build();
      assertThat(HttpClient.newHttpClient().send(admit, BodyHandlers.discarding()).statusCode())
          .isEqualTo(201);
    } finally {
      master.destroy();
      assertThat(master.waitFor(1, TimeUnit.MINUTES)).as("ended on SIGTERM").isTrue();
    }
    assertThat(master.exitValue()).isZero();
  }

  private static ProcessBuilder container(String... arguments) {
    List<String> command =
        new ArrayList<>(List.of("bash", "src/test/sh/podman.sh", directory.toString()));
    command.addAll(List.of(arguments));
    return new ProcessBuilder(command);
  }

  private static boolean succeeds(String line) throws IOException, InterruptedException {
    ProcessBuilder shell = new ProcessBuilder("sh", "-c", line).directory(directory.toFile());
    return shell.start().waitFor() == 0;
  }

  private static String outputOf(ProcessBuilder program) throws IOException, InterruptedException {
    Process process = program.redirectErrorStream(true).start();
    String output = new String(process.getInputStream().readAllBytes(), UTF_8);
    assertThat(process.waitFor()).as("%s said:%n%s", program.command(), output).isZero();
    return output;
  }
}
