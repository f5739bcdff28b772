package io.registrar.campaign.cluster;

import io.registrar.tck.fault.Deadline;
import io.registrar.tck.fault.Uplink;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A master or server with its hardware, and a supervisor that restarts it. Thread-safe. */
public final class Machine {
  private static final Duration RESTART_PAUSE = Duration.ofSeconds(1);

  private final String name;
  private final ProcessBuilder program;
  private final Hardware hardware;
  private final Path log;
  private final Uplink uplink = new Uplink();
  private Consumer<Process> started = process -> {};
  private volatile Optional<Process> process = Optional.empty();
  private Deadline nextStart = Deadline.after(Duration.ZERO);
  private int holds;
  private int pauses;

  /**
   * @param home the campaign's directory, which gets the log
   * @param disk the file or directory that faults of the disk strike
   * @param command one that ends when its standard input does
   */
  Machine(String name, Path home, Path disk, List<String> command) throws IOException {
    this.name = name;
    hardware = new Hardware(home.resolve(name + "-hardware"), disk);
    log = home.resolve(name + ".log");
    var out = ProcessBuilder.Redirect.appendTo(log.toFile());
    program =
        new ProcessBuilder(command).redirectError(out).redirectOutput(out).directory(home.toFile());
    program.environment().putAll(hardware.environment());
  }

  /** The command that runs a main class in a small JVM. */
  static List<String> java(Class<?> main, String... arguments) {
    return java(System.getProperty("java.class.path"), List.of(), main, arguments);
  }

  static List<String> java(
      String classes, List<String> moreOptions, Class<?> main, String... arguments) {
    String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
    String options =
        "-Xmx400m -XX:+UseSerialGC -XX:TieredStopAtLevel=1 -XX:+ExitOnOutOfMemoryError --enable-native-access=ALL-UNNAMED"
            + " -XX:-UsePerfData -XX:+DisplayVMOutputToStderr -Xlog:disable -Xlog:all=warning:stderr";
    return Stream.of(
            List.of(java),
            List.of(options.split(" ")),
            moreOptions,
            List.of("-cp", classes, main.getName()),
            List.of(arguments))
        .flatMap(List::stream)
        .toList();
  }

  /** Gives each new process to a consumer of its standard output. */
  synchronized void talkTo(Consumer<Process> consumer) {
    program.redirectOutput(ProcessBuilder.Redirect.PIPE);
    started = consumer;
  }

  public Hardware hardware() {
    return hardware;
  }

  public Uplink uplink() {
    return uplink;
  }

  /** The output of all its processes. */
  public Path log() {
    return log;
  }

  /** Empty before the first start. The process may have ended. */
  public Optional<Long> pid() {
    return process.map(Process::pid);
  }

  /** Starts the program if it has ended, unless it is held down. */
  synchronized void supervise() throws IOException {
    if (holds == 0 && !process.filter(Process::isAlive).isPresent() && nextStart.hasPassed()) {
      nextStart = Deadline.after(RESTART_PAUSE);
      hardware.forgetDeleted();
      process = Optional.of(program.start());
      started.accept(process.get());
    }
  }

  /** Sends SIGKILL, and holds it down until {@link #release}. */
  public synchronized void kill() throws IOException {
    holds++;
    signal("STOP"); // so that it starts no more processes
    List<ProcessHandle> all = programs();
    all.forEach(ProcessHandle::destroyForcibly);
    Deadline.after(Duration.ofMinutes(1))
        .await(
            name + " is dead", () -> all.stream().noneMatch(it -> it.info().command().isPresent()));
    process.ifPresent(it -> it.onExit().orTimeout(1, TimeUnit.MINUTES).join());
  }

  /** As {@link #kill}, and loses what was not synced. */
  public synchronized void cutPower() throws IOException {
    kill();
    hardware.loseUnsynced();
  }

  /** Sends SIGTERM. The supervisor starts it again. */
  public synchronized void terminate() {
    programs().stream().findFirst().ifPresent(ProcessHandle::destroy);
  }

  public synchronized void release() {
    holds--;
  }

  /** Sends SIGSTOP. Pauses may overlap. */
  public synchronized void pause() throws IOException {
    pauses++;
    signal("STOP");
  }

  public synchronized void resume() throws IOException {
    if (--pauses == 0) {
      signal("CONT");
    }
  }

  private void signal(String signal) throws IOException {
    String ids = programs().stream().map(it -> " " + it.pid()).collect(Collectors.joining());
    if (!ids.isEmpty()) {
      // Its status does not matter: a process may have ended meanwhile.
      new ProcessBuilder("sh", "-c", "kill -" + signal + ids).start().onExit().join();
    }
  }

  /** Leaves out the wrappers of a server, which must live to reap it. */
  private List<ProcessHandle> programs() {
    return process.filter(Process::isAlive).stream()
        .flatMap(root -> Stream.concat(Stream.of(root.toHandle()), root.descendants()))
        .filter(it -> !it.info().command().orElse("").matches(".*/(.*sh|runuser)"))
        .toList();
  }

  @Override
  public String toString() {
    return name;
  }
}
