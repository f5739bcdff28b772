package io.registrar.kubernetes;

import static org.awaitility.Awaitility.await;

import java.nio.file.Path;
import java.time.Duration;

/** {@code agent-fleet} in a pod. It knows the masters only by the clients' service. */
final class Fleet {
  /** Nobody reaps the process, so its id outlives it. */
  private static final String RUNS = "[ -e /proc/\\$(cat /data/pid)/exe ]";

  private final Cluster cluster;
  private final String journal;
  private final String command;

  /** Fleets of different seeds have different agents. */
  Fleet(Cluster cluster, int seed) {
    this.cluster = cluster;
    journal = "/data/journal-" + seed;
    command =
        "agent-fleet --master=https://registrar.$NAMESPACE.svc:5050 --tls-ca=/login/ca.crt"
            + " --credential=/login/credential --seed=%s --file=%s".formatted(seed, journal);
  }

  static void createPod(Cluster cluster) throws Exception {
    cluster.type(
        """
        kubectl create secret generic fleet --from-file=ca.crt="$KEYS/registrar-http-authority.pem" \\
          --from-file=credential="$KEYS/admin.credential"
        sed "s|image: registrar|image: $IMAGE|" '%s' | kubectl apply -f -
        kubectl wait pod/fleet --for=condition=Ready --timeout=5m
        """
            .formatted(Path.of("src/test/resources/fleet.yaml").toAbsolutePath()));
  }

  void start() throws Exception {
    String churn = " --agents=200 --concurrency=1 --churn=100000000 --patience=10mins";
    inPod(": >" + journal + "; " + command + churn + " >/data/log 2>&1 & echo \\$! >/data/pid");
  }

  void awaitAcknowledgements() throws Exception {
    long before = acknowledged();
    await("acknowledged changes")
        .atMost(Cluster.PATIENCE)
        .pollInterval(Duration.ofSeconds(1))
        .pollInSameThread()
        .until(() -> acknowledged() > before + 20);
  }

  void stop() throws Exception {
    inPod("kill \\$(cat /data/pid); while " + RUNS + "; do sleep 0.2; done");
  }

  /** Fails if the masters have lost, changed or invented a record. */
  void check() throws Exception {
    System.out.println(inPod(command + " --check"));
  }

  private long acknowledged() throws Exception {
    inPod(RUNS + " || { cat /data/log; exit 1; }");
    String count =
        "kubectl exec fleet -- cat %s | awk '/acknowledged/ { n++ } END { print n + 0 }'";
    return Long.parseLong(cluster.type(count.formatted(journal)));
  }

  private String inPod(String line) throws Exception {
    return cluster.type("kubectl exec fleet -- sh -c \"" + line + "\"");
  }
}
