package io.registrar.kubernetes;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * A bridge in a network namespace of its own, and a namespace for each pod on it. Nothing leads out
 * of them, and they end with the processes that this class has started.
 */
final class RehearsalNode implements AutoCloseable {
  /** A pod's network, which lasts as long as its holder. */
  record Sandbox(Process holder, String address) {}

  final Path directory;
  private final List<Process> started = new ArrayList<>();
  private final Process bridge;
  private int lastAddress = 1;

  RehearsalNode(Path directory) throws Exception {
    this.directory = directory;
    bridge = namespace();
    sh(
        in(bridge)
            + "sh -ec 'ip link add name pods type bridge; ip address add 10.244.0.1/24 dev pods;"
            + " ip link set pods up'");
  }

  static boolean isAllowed() throws Exception {
    String trial = "unshare -nmupf --mount-proc ip link add name pods type bridge";
    return new ProcessBuilder("sh", "-c", trial).inheritIO().start().waitFor() == 0;
  }

  /** At an address that no pod has had. */
  Sandbox sandbox() throws Exception {
    Sandbox pod = new Sandbox(namespace(), "10.244.0." + ++lastAddress);
    String link = "ip link add name pod" + lastAddress + " up master pods type veth";
    sh(in(bridge) + link + " peer name eth0 netns " + pod.holder.pid());
    sh(
        in(pod.holder)
            + "sh -ec 'ip link set lo up; ip link set eth0 up; ip address add dev eth0 "
            + pod.address
            + "/24'");
    return pod;
  }

  private Process namespace() throws IOException {
    Process holder = start(new ProcessBuilder("unshare", "--net", "sh", "-c", "echo; exec cat"));
    assertThat(holder.getInputStream().read()).as("the namespace is there").isEqualTo('\n');
    return holder;
  }

  private static String in(Process holder) {
    return "nsenter --net --target " + holder.pid() + " ";
  }

  /** As the kubelet asks: from the node, by address, trusting any certificate. */
  boolean answers(String url, int seconds) throws Exception {
    String curl = "curl -q -fsk --noproxy '*' -o /dev/null --max-time " + seconds + " " + url;
    return new ProcessBuilder("sh", "-c", in(bridge) + curl).start().waitFor() == 0;
  }

  /** The process ends even if this one is killed. */
  Process start(ProcessBuilder builder) throws IOException {
    builder.command().addAll(0, List.of("setpriv", "--pdeathsig", "KILL"));
    Process process = builder.directory(directory.toFile()).start();
    started.add(process);
    return process;
  }

  void sh(String line) throws Exception {
    Process shell = start(new ProcessBuilder("sh", "-ec", line).redirectErrorStream(true));
    String output = new String(shell.getInputStream().readAllBytes(), UTF_8);
    assertThat(shell.waitFor()).as("%s%n%s", line, output).isZero();
  }

  @Override
  public void close() {
    List<ProcessHandle> all = new ArrayList<>();
    for (Process process : started.stream().filter(Process::isAlive).toList()) {
      process.descendants().forEach(all::add);
      all.add(process.toHandle());
    }
    all.forEach(ProcessHandle::destroyForcibly);
    started.forEach(process -> process.onExit().join());
  }
}
