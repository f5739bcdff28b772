package io.registrar.server.fleet;

import io.registrar.fixture.process.Command;
import io.registrar.fixture.process.Program;
import io.registrar.server.master.Main;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** A reference master in a process of its own. */
public final class ChildMaster extends Program {
  public static final String SMALL_HEAP = "-Xmx256m";
  static final String STANDS_BY = "reference-master stands by at ";
  static final String LEADS = "reference-master leads at ";

  private URI address;

  /** Starts a master, and does not wait. */
  public ChildMaster(Command command) {
    super("master", command);
  }

  /** Today's master, with its own logging and not that of the tests on the class path. */
  public static Command command(List<String> flags, String... jvmOptions) {
    List<String> options = new ArrayList<>(List.of(jvmOptions));
    options.add("-Dlogback.configurationFile=logback.xml");
    return Command.java(Main.class, options, flags).patience(Duration.ofMinutes(25));
  }

  /** Starts a master on LevelDB and waits until it leads. */
  static ChildMaster start(Path work, int port, String... more) {
    List<String> flags = new ArrayList<>(List.of(more));
    flags.addAll(List.of("--registry=leveldb", "--work_dir=" + work, "--port=" + port));
    return new ChildMaster(command(flags)).leading();
  }

  public ChildMaster leading() {
    return listening(LEADS);
  }

  /** Waits until it says where it is, and ends it if it does not. */
  ChildMaster listening(String words) {
    try {
      address = URI.create(await(words).split(" ", -1)[0]);
      return this;
    } catch (AssertionError e) {
      close();
      throw e;
    }
  }

  /** Known once it was waited for. */
  public URI address() {
    return address;
  }

  boolean hasLed() {
    return said(LEADS);
  }
}
