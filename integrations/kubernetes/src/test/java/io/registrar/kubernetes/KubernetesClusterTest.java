package io.registrar.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;

/**
 * Types every command of the archive's docs/kubernetes.md into a real cluster, and disturbs the
 * masters under the fleet. The logs are in target/cluster.
 *
 * <p>It fetches its programs into {@code ~/.cache/registrar-kubernetes}. The cluster lives in
 * private namespaces with no route out, and changes no setting of the machine.
 */
@Tag("long")
class KubernetesClusterTest {
  private static final Pattern BLOCK = Pattern.compile("(?s)```sh ?(\\w*)\n(.*?)```");

  @TempDir private Path directory;
  private Cluster cluster;
  private Queue<MatchResult> page;
  private Fleet fleet;

  @Test
  void thePageWorksAndNoRecordIsLost() throws Throwable {
    Path archive = Path.of(System.getProperty("registrar.archive")).toAbsolutePath();
    try (Cluster started = new Cluster(directory, archive)) {
      cluster = started;
      cluster.awaitNodes();
      String text = Files.readString(cluster.archive().resolve("docs/kubernetes.md"));
      page = new ArrayDeque<>(BLOCK.matcher(text).results().toList());
      prepare();
      underLoad("first start", this::start);
      theCollectorIsNotTheSerialOne();
      underLoad("secrets changed", this::changeSecrets);
      underLoad("rolling update", this::update);
      underLoad("one pod deleted", () -> cluster.type("kubectl delete pod registrar-2"));
      underLoad("all pods deleted", () -> cluster.type("kubectl delete pod -l app=registrar"));
      underLoad("one volume lost", this::loseVolume);
      underLoad("nodes drained", this::drain);
      fleet.stop();
      fleet.check();

      Fleet saved = fleet;
      follow("save");
      underLoad("restore", this::restore);
      fleet.stop();
      saved.check();
      fleet.check();
      assertThat(page).as("commands of the page that were not run").isEmpty();
    }
  }

  private void prepare() throws Exception {
    cluster.type(
        """
        NAMESPACE=trial IMAGE=localhost/registrar:1
        kubectl create namespace $NAMESPACE
        kubectl label namespace $NAMESPACE pod-security.kubernetes.io/enforce=restricted
        kubectl config set-context --current --namespace=$NAMESPACE
        kubectl wait serviceaccount/default --for=create
        """);
    follow("image");
    defineCertificateFunctions();
    follow("secrets");
    Fleet.createPod(cluster);
    fleet = new Fleet(cluster, 1);
    fleet.start();
  }

  /** The page has its reader paste these from the page on security. */
  private void defineCertificateFunctions() throws Exception {
    String text = Files.readString(cluster.archive().resolve("docs/security.md"));
    cluster.type(
        text.substring(text.indexOf("authority() {"), text.indexOf("authority log-authority")));
  }

  private void start() throws Exception {
    follow("start");
    follow("command");
    assertThat(ofEachPod(".spec.nodeName")).containsExactlyInAnyOrder("node-1", "node-2", "node-3");
  }

  /**
   * No limit is enforced here, so Java is asked what a master's options choose on one processor.
   */
  private void theCollectorIsNotTheSerialOne() throws Exception {
    String said =
        cluster.type(
            """
            options=$(kubectl exec registrar-1 -- cat /proc/1/cmdline | tr '\\0' '\\n' | grep -x -e '-XX:[^ ]*')
            kubectl exec registrar-1 -- java -XX:ActiveProcessorCount=1 $options -Xlog:gc -version
            """);
    assertThat(said).contains("Using G1");
  }

  /** The kubelet swaps a link above the files. The annotation spares the minute until it does. */
  private void changeSecrets() throws Exception {
    cluster.type(
        """
        change() { # SECRET KEY FILE
          kubectl patch secret "$1" --patch "{\\"data\\": {\\"$2\\": \\"$(base64 -w0 "$3")\\"}}"
        }
        bin/registrar credential --file="$KEYS/credentials" --role=administrator next >"$KEYS/admin.credential"
        change registrar-logins credentials "$KEYS/credentials"
        for name in registrar-log registrar-http; do
          openssl req -new -key "$KEYS/$name.key" -subj /CN=renewed |
            openssl x509 -req -CA "$KEYS/$name-authority.pem" -CAkey "$KEYS/$name-authority.key" \
              -extfile "$KEYS/$name.ext" -days 365 -out "$KEYS/$name.pem"
          change $name tls.crt "$KEYS/$name.pem"
        done
        kubectl annotate pods -l app=registrar secrets=changed
        """);
    for (String address : ofEachPod(".status.podIP")) {
      for (int port : List.of(5050, 5051)) {
        String shown = "openssl s_client -connect " + address + ":" + port + " || true";
        await()
            .atMost(Duration.ofMinutes(2))
            .pollInterval(Duration.ofSeconds(1))
            .untilAsserted(() -> assertThat(cluster.type(shown)).containsPattern("CN ?= ?renewed"));
      }
    }
  }

  private void update() throws Exception {
    cluster.type(
        "IMAGE=localhost/registrar:2\n"
            + "docker build -f share/kubernetes/Dockerfile -t $IMAGE .; docker push $IMAGE");
    follow("update");
    assertThat(ofEachPod(".spec.containers[0].image")).containsOnly("localhost/registrar:2");
  }

  private void loseVolume() throws Exception {
    String volume = "kubectl get pvc data-registrar-1 -o jsonpath={.spec.volumeName}";
    String lost = cluster.type(volume);
    cluster.type(
        "kubectl delete pvc data-registrar-1 --wait=false; kubectl delete pod registrar-1");
    awaitPods();
    assertThat(cluster.type(volume)).isNotEqualTo(lost);
  }

  /** The budget keeps a majority, but does not keep a pod that has none. */
  private void drain() throws Exception {
    String said =
        cluster.type(
            """
            drain() {
              kubectl drain "$(kubectl get pod "$1" -o jsonpath={.spec.nodeName})" \\
                --pod-selector=app=registrar --delete-emptydir-data --timeout="$2"
            }
            drain registrar-3 2m
            if drain registrar-2 3s; then exit 1; fi
            """);
    assertThat(said).contains("would violate the pod's disruption budget");
    cluster.type(
        """
        kubectl delete pod registrar-2
        kubectl wait pod/registrar-1 --for=condition=Ready=false --timeout=2m
        kubectl wait pdb/registrar --for=jsonpath={.status.currentHealthy}=0
        drain registrar-1 1m
        kubectl uncordon node-1 node-2 node-3
        """);
  }

  /** A second fleet begins once the volumes are gone, so it cannot mend what the first has lost. */
  private void restore() throws Exception {
    follow("restore");
    assertThat(cluster.type("kubectl get pvc -o name")).isEmpty();
    fleet = new Fleet(cluster, 2);
    fleet.start();
    sendHalfASnapshot();
    follow("restore");
    follow("restore");
  }

  private void sendHalfASnapshot() throws Exception {
    String untilSent = page.element().group(2).replaceFirst("(?s)(kubectl attach[^\n]*).*", "$1");
    cluster.type(
        """
        head -c $(($(wc -c <"$KEYS/today.snapshot") / 2)) "$KEYS/today.snapshot" >"$KEYS/half.snapshot"
        """
            + untilSent.replace("today.snapshot", "half.snapshot"));
    cluster.type("kubectl wait job/registrar-restore --for=condition=Failed --timeout=2m");
    assertThat(cluster.type("kubectl logs job/registrar-restore"))
        .contains("is truncated", "nothing was changed");
    cluster.type("kubectl delete job/registrar-restore");
  }

  /** Types the page's next block of commands, which must have this name. */
  private void follow(String name) throws Exception {
    MatchResult block = page.remove();
    assertThat(block.group(1)).as("the page's next block").isEqualTo(name);
    cluster.type(block.group(2));
  }

  private void underLoad(String name, Executable event) throws Throwable {
    Instant begun = Instant.now();
    event.execute();
    awaitPods();
    fleet.awaitAcknowledgements();
    cluster.type("in_cluster status --expect=3 --seconds=300");
    assertThat(ofEachPod(".status.containerStatuses[0].restartCount")).as(name).containsOnly("0");
    System.out.println(name + ": " + Duration.between(begun, Instant.now()).toSeconds() + " s");
  }

  private void awaitPods() throws Exception {
    cluster.type(
        """
        for n in 1 2 3; do
          kubectl wait pod/registrar-$n --for=create --timeout=5m
          kubectl wait pod/registrar-$n --for=condition=Ready --timeout=5m
        done
        """);
  }

  private List<String> ofEachPod(String field) throws Exception {
    String values = "kubectl get pods -l app=registrar -o 'jsonpath={.items[*]" + field + "}'";
    return List.of(cluster.type(values).split(" ", -1));
  }
}
