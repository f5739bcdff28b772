package io.registrar.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Files;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.Callable;

/** Stands in for the StatefulSet's controller and the cluster's DNS; acts while somebody waits. */
final class RehearsalCluster {
  /** Until its master has run this long, a pod's name is unknown or has its last address. */
  private static final Duration NAMES_ARE_LATE_BY = Duration.ofSeconds(2);

  private static final Duration PATIENCE = Duration.ofMinutes(3);

  /** A pod of the same image that runs no master. */
  final RehearsalPod client;

  private final RehearsalNode node;
  private final KubernetesManifest manifest;
  private final TreeMap<Integer, RehearsalPod> pods = new TreeMap<>();
  private final Map<String, String> addresses = new TreeMap<>();
  private int replicas;

  RehearsalCluster(RehearsalNode node, KubernetesManifest manifest) throws Exception {
    this.node = node;
    this.manifest = manifest;
    client = new RehearsalPod(node, manifest, 0);
  }

  RehearsalPod pod(int ordinal) {
    return pods.get(ordinal);
  }

  void scale(int wanted) throws Exception {
    replicas = wanted;
    int first = manifest.set().getOrdinals().getStart();
    Map<Integer, RehearsalPod> surplus = pods.tailMap(first + wanted);
    surplus.values().forEach(pod -> addresses.remove(pod.name));
    stop(List.copyOf(surplus.keySet()));
    for (int ordinal = first; ordinal < first + wanted; ordinal++) {
      if (!pods.containsKey(ordinal)) {
        pods.put(ordinal, new RehearsalPod(node, manifest, ordinal));
        publishNames();
        pod(ordinal).startMaster();
      }
    }
  }

  /** The controller replaces them at once. */
  void delete(Integer... ordinals) throws Exception {
    stop(List.of(ordinals));
    scale(replicas);
  }

  void loseVolume(int ordinal) throws Exception {
    String name = pod(ordinal).name;
    stop(List.of(ordinal));
    node.sh("rm -r claims/" + name);
    scale(replicas);
  }

  /** From the highest ordinal down, each as soon as the one before is ready. */
  void rollingUpdate() throws Exception {
    for (int ordinal : List.copyOf(pods.descendingKeySet())) {
      delete(ordinal);
      until(pod(ordinal).name + " is ready", pod(ordinal)::isReady);
    }
  }

  private void stop(List<Integer> ordinals) throws Exception {
    List<RehearsalPod> leaving = ordinals.stream().map(pods::remove).toList();
    Instant killed = Instant.now().plusSeconds(manifest.pod().getTerminationGracePeriodSeconds());
    for (Process master : leaving.stream().map(RehearsalPod::terminate).toList()) {
      until("a master has stopped", () -> !master.isAlive());
      assertThat(master.exitValue()).as("its status after SIGTERM").isZero();
    }
    assertThat(Instant.now()).as("within the grace period").isBefore(killed);
    leaving.forEach(pod -> pod.sandbox.holder().destroy());
  }

  /** Runs a command to its end, which must be a success. */
  void exec(RehearsalPod pod, Redirect input, String line) throws Exception {
    Process command = pod.run(List.of("sh", "-c", line), input);
    until(line, () -> !command.isAlive());
    assertThat(command.exitValue()).as("%s%n%s", line, Files.readString(pod.log())).isZero();
  }

  /** Whether the pod's name resolves to it; it can be ready before that. */
  boolean isPublished(RehearsalPod pod) {
    return pod.sandbox.address().equals(addresses.get(pod.name));
  }

  void untilAllAreReady() {
    until("all pods are ready", () -> pods.values().stream().allMatch(RehearsalPod::isReady));
  }

  void until(String what, Callable<Boolean> holds) {
    await(what)
        .atMost(PATIENCE)
        .pollInSameThread()
        .until(
            () -> {
              publishNames();
              for (RehearsalPod pod : pods.values()) {
                pod.probe();
              }
              return holds.call();
            });
  }

  private void publishNames() throws Exception {
    for (RehearsalPod pod : pods.values()) {
      if (pod.hasStartedFor(NAMES_ARE_LATE_BY)) {
        addresses.put(pod.name, pod.sandbox.address());
      }
    }
    List<String> records = new ArrayList<>();
    addresses.forEach(
        (pod, address) -> {
          String name = pod + "." + manifest.set().getServiceName();
          records.add(address + " " + name + " " + name + "." + RehearsalPod.NAMESPACE + ".svc\n");
        });
    client.resolve(String.join("", records));
    for (RehearsalPod pod : pods.values()) {
      pod.resolve(String.join("", records));
    }
  }
}
