package io.registrar.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;

/** Runs the archive as its manifest says, under the fleet. The logs are in target/rehearsal. */
@Tag("slow")
class KubernetesRehearsalTest {
  private static final String MASTERS =
      Stream.of(1, 2, 3)
          .map(n -> "https://registrar-" + n + ".registrar-pods.rehearsal.svc:5050")
          .collect(Collectors.joining(",", " --master=", ""));
  private static final String LOGIN = " --tls-ca=/data/ca.crt --credential=/data/credential";
  private static final String FLEET = "agent-fleet --file=/data/journal" + MASTERS + LOGIN;
  private static final Pattern EXEC =
      Pattern.compile("exec (?:-i )?registrar-1 -- (.*?)(?: < (\\S+))?");

  @TempDir private Path directory;
  private RehearsalNode node;
  private RehearsalCluster cluster;
  private Path clientFiles;

  @Test
  void noRecordIsLost() throws Throwable {
    assumeTrue(RehearsalNode.isAllowed(), "NOT REHEARSED: only root can make the namespaces");
    try (RehearsalNode made = new RehearsalNode(directory)) {
      node = made;
      KubernetesManifest manifest = install();
      cluster.scale(manifest.set().getReplicas());
      String churn = " --agents=200 --concurrency=1 --churn=100000000";
      Process fleet = cluster.client.run(List.of((FLEET + churn).split(" ")), Redirect.PIPE);
      underLoad("first start", fleet, cluster::untilAllAreReady);
      underLoad("rolling update", fleet, cluster::rollingUpdate);
      underLoad("one pod deleted", fleet, () -> cluster.delete(2));
      underLoad("all pods deleted", fleet, () -> cluster.delete(1, 2, 3));
      underLoad("one volume lost", fleet, () -> cluster.loseVolume(1));
      fleet.children().forEach(ProcessHandle::destroy);
      cluster.until("the fleet has stopped", () -> !fleet.isAlive());
      asClient(FLEET + " --check");

      administer("snapshot save /data/today.snapshot");
      step("restore", this::restoreAsThePageSays);
      administer("status --expect=3 --seconds=60");
      administer("member list --check");
      asClient(FLEET + " --check");
    }
  }

  private KubernetesManifest install() throws Exception {
    Path logs = Path.of("target/rehearsal").toAbsolutePath();
    node.sh("rm -rf '" + logs + "'; mkdir '" + logs + "' image");
    node.sh("tar xzf '" + System.getProperty("registrar.archive") + "' -C image --strip=1");
    Path secrets = Path.of("src/test/sh/secrets.sh").toAbsolutePath();
    node.sh("sh '" + secrets + "' image " + RehearsalPod.NAMESPACE);
    Path shipped = directory.resolve("image/share/kubernetes");
    assertThat(shipped.resolve("Dockerfile")).hasSameTextualContentAs(Path.of("Dockerfile"));
    KubernetesManifest manifest =
        KubernetesManifest.parse(Files.readString(shipped.resolve("registrar.yaml")));
    cluster = new RehearsalCluster(node, manifest);
    clientFiles = directory.resolve("claims/registrar-0/data");
    node.sh("cp client/* " + clientFiles);
    return manifest;
  }

  private void underLoad(String name, Process fleet, Executable event) throws Throwable {
    step(name, event);
    long before = clientFiles.resolve("journal").toFile().length();
    cluster.until(
        "the fleet's changes are acknowledged",
        () -> {
          assertThat(fleet.isAlive()).as("the fleet runs; see %s", cluster.client.log()).isTrue();
          return clientFiles.resolve("journal").toFile().length() > before + 2_000;
        });
  }

  private void step(String name, Executable event) throws Throwable {
    Instant begun = Instant.now();
    event.execute();
    cluster.untilAllAreReady();
    long seconds = Duration.between(begun, Instant.now()).toSeconds();
    System.out.println(name + ": all pods are ready after " + seconds + " s");
  }

  private void restoreAsThePageSays() throws Exception {
    String page = Files.readString(directory.resolve("image/docs/kubernetes.md"));
    for (String line : page.replace("\\\n", "").lines().toList()) {
      if (line.startsWith("kubectl ")) {
        kubectl(line.substring("kubectl ".length()));
      }
    }
    cluster.until("the restored master is ready", cluster.pod(1)::isReady);
    cluster.until("it leads", () -> Files.readString(cluster.pod(1).log()).contains(" leads at "));
    cluster.until("its name resolves", () -> cluster.isPublished(cluster.pod(1)));
    for (int n : List.of(2, 3)) {
      administer("member add " + n + "@registrar-" + n + ".registrar-pods:5051");
      administer("member promote " + n);
    }
  }

  private void kubectl(String line) throws Exception {
    Matcher exec = EXEC.matcher(line);
    if (exec.matches()) {
      cluster.until("the pod runs", cluster.pod(1)::hasStarted);
      if (exec.group(2) == null) {
        cluster.exec(cluster.pod(1), Redirect.PIPE, exec.group(1));
      } else {
        // The command gets a pipe, not the file.
        Redirect file = Redirect.from(clientFiles.resolve(exec.group(2)).toFile());
        cluster.exec(cluster.pod(1), file, "cat | " + exec.group(1));
      }
    } else if (line.startsWith("scale statefulset/registrar --replicas=")) {
      cluster.scale(Integer.parseInt(line.substring(line.indexOf('=') + 1)));
    } else if (line.equals("delete pvc -l app=registrar")) {
      node.sh("rm -r claims/registrar-[123]");
    } else {
      assertThat(line).isEqualTo("delete pod registrar-1");
      cluster.delete(1);
    }
  }

  private void administer(String verb) throws Exception {
    asClient("registrar " + verb + MASTERS.replaceFirst(",.*", "") + LOGIN);
  }

  private void asClient(String line) throws Exception {
    cluster.exec(cluster.client, Redirect.PIPE, line);
  }
}
