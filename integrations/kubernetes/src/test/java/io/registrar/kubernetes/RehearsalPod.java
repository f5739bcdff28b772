package io.registrar.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;

import io.kubernetes.client.openapi.models.V1Container;
import io.kubernetes.client.openapi.models.V1EnvVar;
import io.kubernetes.client.openapi.models.V1PodSecurityContext;
import io.kubernetes.client.openapi.models.V1Probe;
import io.kubernetes.client.openapi.models.V1Volume;
import io.kubernetes.client.openapi.models.V1VolumeMount;
import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** What the kubelet makes of the manifest's template: one pod, from its creation to its end. */
final class RehearsalPod {
  static final String NAMESPACE = "rehearsal";
  private static final String JAVA = System.getProperty("java.home");
  private static final Pattern VARIABLE = Pattern.compile("\\$\\((\\w+)\\)");

  final String name;
  final RehearsalNode.Sandbox sandbox;
  private final RehearsalNode node;
  private final KubernetesManifest manifest;
  private final V1Container container;
  private final Path root;
  private final List<String> mounts = new ArrayList<>();
  private final Map<String, String> environment = new HashMap<>();
  private final Map<V1Probe, Instant> due = new IdentityHashMap<>();
  private final Map<V1Probe, Integer> failures = new IdentityHashMap<>();
  private Process master;
  private Instant started = Instant.MAX;
  private boolean ready;

  RehearsalPod(RehearsalNode node, KubernetesManifest manifest, int ordinal) throws Exception {
    this.node = node;
    this.manifest = manifest;
    container = manifest.container();
    name = "registrar-" + ordinal;
    sandbox = node.sandbox();
    root = node.directory.resolve(sandbox.address()).resolve(name);
    Files.createDirectories(root.resolve("etc"));
    Map<String, String> fields =
        Map.of(
            "metadata.name", name,
            "metadata.namespace", NAMESPACE,
            "metadata.labels['apps.kubernetes.io/pod-index']", Integer.toString(ordinal));
    environment.put("PATH", "/opt/registrar/bin:/usr/sbin:/usr/bin:/sbin:/bin");
    environment.putAll(Map.of("JAVA_HOME", JAVA, "HOME", "/"));
    // All pods share this machine's processors, and none lives long enough for the second compiler.
    environment.put("JDK_JAVA_OPTIONS", "-XX:TieredStopAtLevel=1 -XX:+UseSerialGC");
    for (V1EnvVar variable : container.getEnv()) {
      environment.put(
          variable.getName(),
          variable.getValue() != null
              ? variable.getValue()
              : fields.get(variable.getValueFrom().getFieldRef().getFieldPath()));
    }
    for (V1VolumeMount mount : container.getVolumeMounts()) {
      String mode = Boolean.TRUE.equals(mount.getReadOnly()) ? "ro" : "rw";
      mounts.add(volume(mount.getName()) + ":" + mount.getMountPath() + ":" + mode);
    }
    resolve("");
  }

  /** Volumes belong to root, and to the pod's {@code fsGroup}. */
  private Path volume(String wanted) throws Exception {
    V1Volume volume =
        manifest.pod().getVolumes().stream()
            .filter(declared -> declared.getName().equals(wanted))
            .findFirst()
            .orElse(null);
    Path path = root.resolveSibling(wanted);
    if (volume == null) {
      assertThat(manifest.set().getVolumeClaimTemplates())
          .anyMatch(claim -> claim.getMetadata().getName().equals(wanted));
      path = node.directory.resolve("claims").resolve(name).resolve(wanted);
      node.sh("mkdir -p " + path + "/lost+found; chmod 2775 " + path);
    } else if (volume.getSecret() != null) {
      String mode = Integer.toOctalString(volume.getSecret().getDefaultMode());
      node.sh(
          String.join(
              "; ",
              "mkdir " + path,
              "cp -r secrets/" + volume.getSecret().getSecretName() + " " + path + "/..data",
              "cd " + path,
              "chmod " + mode + " ..data/*",
              "ln -s ..data/* ."));
    } else {
      node.sh("mkdir -m 777 " + path);
    }
    node.sh("chgrp -R " + manifest.pod().getSecurityContext().getFsGroup() + " " + path);
    return path;
  }

  /** Adds what the cluster's DNS knows to the lines that the kubelet writes. */
  void resolve(String records) throws IOException {
    String full = String.join(".", name, manifest.set().getServiceName(), NAMESPACE);
    String own = sandbox.address() + " " + full + ".svc.cluster.local " + name + "\n";
    Path next =
        Files.writeString(root.resolve("etc/next"), "127.0.0.1 localhost\n" + own + records);
    Files.move(next, root.resolve("etc/hosts"), StandardCopyOption.ATOMIC_MOVE);
  }

  void startMaster() throws IOException {
    List<String> command =
        Stream.concat(container.getCommand().stream(), container.getArgs().stream())
            .map(word -> VARIABLE.matcher(word).replaceAll(it -> environment.get(it.group(1))))
            .toList();
    master = run(command, Redirect.PIPE);
  }

  /** Starts a command with the container's network, files, environment and user. */
  Process run(List<String> command, Redirect input) throws IOException {
    V1PodSecurityContext user = manifest.pod().getSecurityContext();
    List<String> line = new ArrayList<>();
    line.addAll(List.of("nsenter", "--net", "--target=" + sandbox.holder().pid()));
    line.addAll(List.of("unshare", "--mount", "--uts", "--pid", "--kill-child", "sh"));
    line.add(Path.of("src/test/sh/container.sh").toAbsolutePath().toString());
    line.addAll(List.of(root.toString(), node.directory + "/image", JAVA));
    line.addAll(mounts);
    line.addAll(List.of("--", "setpriv", "--pdeathsig=keep", "--no-new-privs"));
    line.addAll(List.of("--reuid=" + user.getRunAsUser(), "--regid=" + user.getRunAsGroup()));
    line.addAll(List.of("--groups=" + user.getFsGroup(), "--bounding-set=-all"));
    line.addAll(command);
    ProcessBuilder builder = new ProcessBuilder(line).redirectInput(input);
    builder.environment().clear();
    builder.environment().putAll(environment);
    return node.start(
        builder.redirectErrorStream(true).redirectOutput(Redirect.appendTo(log().toFile())));
  }

  Path log() {
    return Path.of("target/rehearsal", name + "-at-" + sandbox.address() + ".log");
  }

  /** Runs the probes that are due. The rehearsal fails where the kubelet would restart a pod. */
  void probe() throws Exception {
    assertThat(master.isAlive()).as("the master runs; see %s", log()).isTrue();
    V1Probe life = hasStarted() ? container.getLivenessProbe() : container.getStartupProbe();
    if (passesNow(life) && !hasStarted()) {
      started = Instant.now();
    }
    assertThat(hasFailed(life)).as("its probe has failed; see %s", log()).isFalse();
    V1Probe readiness = container.getReadinessProbe();
    ready = hasStarted() && (passesNow(readiness) || (ready && !hasFailed(readiness)));
  }

  private boolean passesNow(V1Probe probe) throws Exception {
    if (Instant.now().isBefore(due.getOrDefault(probe, Instant.MIN))) {
      return false;
    }
    due.put(probe, Instant.now().plusSeconds(probe.getPeriodSeconds()));
    int port =
        container.getPorts().stream()
            .filter(named -> named.getName().equals(probe.getHttpGet().getPort().getStrValue()))
            .findFirst()
            .orElseThrow()
            .getContainerPort();
    String origin = probe.getHttpGet().getScheme() + "://" + sandbox.address() + ":" + port;
    boolean passes = node.answers(origin + probe.getHttpGet().getPath(), probe.getTimeoutSeconds());
    failures.put(probe, passes ? 0 : failures.getOrDefault(probe, 0) + 1);
    return passes;
  }

  private boolean hasFailed(V1Probe probe) {
    return failures.getOrDefault(probe, 0) >= probe.getFailureThreshold();
  }

  boolean hasStarted() {
    return hasStartedFor(Duration.ZERO);
  }

  boolean hasStartedFor(Duration time) {
    return !Instant.now().minus(time).isBefore(started);
  }

  boolean isReady() {
    return ready;
  }

  /** Sends SIGTERM to the container's first process. */
  Process terminate() {
    master.children().forEach(ProcessHandle::destroy);
    return master;
  }
}
