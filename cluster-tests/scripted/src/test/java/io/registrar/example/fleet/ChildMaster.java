package io.registrar.example.fleet;

import io.registrar.example.master.Main;
import io.registrar.tck.fault.ChildJvm;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** A reference master in a process of its own, which listens. Used by one thread. */
final class ChildMaster implements AutoCloseable {
  private static final Duration LIFE = Duration.ofMinutes(25);
  private static final String STANDS_BY = "reference-master stands by at ";
  private static final String LEADS = "reference-master leads at ";

  /** The master's own logging, not that of the tests on the class path. */
  private static final String LOGGING = "-Dlogback.configurationFile=logback.xml";

  private final String name;
  private final ChildJvm process;
  private final URI address;
  private boolean led;

  /** Waits until the process says where it is, and ends it if it does not. */
  private ChildMaster(String name, ChildJvm process, String words) throws InterruptedException {
    this.name = name;
    this.process = process;
    try {
      address = URI.create(process.await(words).substring(words.length()).split(" ")[0]);
    } catch (InterruptedException | AssertionError e) {
      process.close();
      throw e;
    }
    led = words.equals(LEADS);
  }

  /** Starts a master on LevelDB and waits until it leads. */
  static ChildMaster start(Path work, int port, String... more)
      throws IOException, InterruptedException {
    List<String> flags = new ArrayList<>(List.of(more));
    flags.addAll(List.of("--registry=leveldb", "--work_dir=" + work, "--port=" + port));
    return leading(launchBy(List.of(), flags));
  }

  static ChildMaster leading(ChildJvm process) throws InterruptedException {
    return new ChildMaster("master", process, LEADS);
  }

  static ChildMaster standingBy(String name, ChildJvm process) throws InterruptedException {
    return new ChildMaster(name, process, STANDS_BY);
  }

  /** Starts a master with a small heap, and does not wait. */
  static ChildJvm launch(List<String> flags) throws IOException {
    return ChildJvm.start(Main.class, LIFE, List.of("-Xmx256m", LOGGING), flags);
  }

  /** Starts a master through another command, if one is given, and does not wait. */
  static ChildJvm launchBy(List<String> launcher, List<String> flags) throws IOException {
    return ChildJvm.startBy(launcher, Main.class, LIFE, List.of(LOGGING), flags);
  }

  /** Whether a master has said that it leads, since its output was last read. */
  static boolean saidItLeads(ChildJvm process) {
    return process.drain().stream().anyMatch(line -> line.startsWith(LEADS));
  }

  String name() {
    return name;
  }

  ChildJvm process() {
    return process;
  }

  URI address() {
    return address;
  }

  /** Whether it has said that it leads, and goes on. */
  boolean leads() {
    return hasLed() && process.isAlive();
  }

  /** Whether it has ever said that it leads. */
  boolean hasLed() {
    led |= saidItLeads(process);
    return led;
  }

  /** SIGKILL; returns when the process is gone. */
  void kill() {
    process.kill();
  }

  /** SIGTERM; the exit status. */
  int terminate() {
    ProcessHandle.of(process.pid()).ifPresent(ProcessHandle::destroy);
    return process.awaitExit();
  }

  @Override
  public String toString() {
    String state = process.isAlive() ? "alive" : "ended with " + process.awaitExit();
    return name + ", " + state + ":\n" + process.errorText() + "\n";
  }

  @Override
  public void close() {
    process.close();
  }
}
