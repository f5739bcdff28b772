package io.registrar.simulation.launch;

import io.registrar.simulation.Options;
import io.registrar.simulation.scenario.Fault;
import io.registrar.simulation.world.TracedLog;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** {@code bin/simulate}: starts a {@link Worker} for each processor, on the rewritten classes. */
public final class Main {
  private static final int JDK = 25;

  /** Below so many seeds for each worker, the optimizing compiler costs more than it saves. */
  private static final int WORTH_OPTIMIZING = 100;

  private static final List<String> JVM =
      List.of(
          "--add-exports=java.base/io.registrar.simulation.kernel=ALL-UNNAMED",
          "--add-opens=java.base/java.io=ALL-UNNAMED",
          "--add-opens=java.base/java.util=ALL-UNNAMED",
          "--add-opens=java.base/java.util.concurrent=ALL-UNNAMED",
          "--add-opens=java.base/java.util.concurrent.atomic=ALL-UNNAMED",
          "--add-opens=java.base/sun.nio.ch=ALL-UNNAMED",
          "-Xshare:off",
          "-XX:+UseSerialGC",
          "-XX:-UsePerfData",
          "-Xmx2g",
          "-Xmn200m",
          "-XX:ActiveProcessorCount=2", // the product sizes pools by it
          "-XX:+UnlockExperimentalVMOptions",
          "-XX:hashCode=2", // sets of objects without a hash code must iterate alike in each run
          "-Duser.language=en",
          "-Duser.timezone=UTC",
          "-Dslf4j.provider=" + TracedLog.class.getName(),
          "-Dslf4j.internal.verbosity=WARN");

  private Main() {}

  /** Takes the checkout's directory, and then the command line. */
  public static void main(String[] given) throws IOException, InterruptedException {
    List<String> words = List.of(given).subList(1, given.length);
    if (words.contains("--help") || words.contains("-h")) {
      System.out.println(Options.USAGE);
      return;
    }
    try {
      Options options = Options.parse(words);
      options.names("faults").ifPresent(Fault::named);
      System.exit(run(Path.of(given[0]), options, words));
    } catch (IllegalArgumentException | IllegalStateException e) {
      System.err.println("simulate: " + e.getMessage() + "; see bin/simulate --help");
      System.exit(2);
    }
  }

  private static int run(Path checkout, Options options, List<String> words)
      throws IOException, InterruptedException {
    if (Runtime.version().feature() != JDK) {
      throw new IllegalStateException("it needs JDK " + JDK + ", but got " + Runtime.version());
    }
    Classes classes = new Classes(checkout);
    boolean mistakes = options.has("mistakes");
    long tasks =
        mistakes ? Worker.chosen(checkout, options).size() : options.last() - options.first() + 1;
    int workers =
        options.has("trace")
            ? 1
            : (int) Math.min(tasks, Runtime.getRuntime().availableProcessors());
    List<String> command = new ArrayList<>();
    command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    command.addAll(List.of("--patch-module", "java.base=" + classes.jdk()));
    command.addAll(JVM);
    long work = (options.last() - options.first() + 1) * options.minutes() / 3;
    if (work * (options.has("log") ? 5 : 1) < (long) workers * WORTH_OPTIMIZING) {
      command.add("-XX:TieredStopAtLevel=1");
    }
    Path product = mistakes ? classes.productWithMistakes() : classes.product();
    command.addAll(List.of("-cp", product + ":" + System.getProperty("java.class.path")));
    command.addAll(List.of(Worker.class.getName(), checkout.toString()));
    return inParallel(command, workers, words);
  }

  private static int inParallel(List<String> command, int workers, List<String> words)
      throws IOException, InterruptedException {
    List<Process> started = new ArrayList<>();
    for (int i = 0; i < workers; i++) {
      List<String> own = new ArrayList<>(command);
      own.addAll(List.of("" + i, "" + workers));
      own.addAll(words);
      Process worker = new ProcessBuilder(own).inheritIO().start();
      Runtime.getRuntime().addShutdownHook(new Thread(worker::destroy));
      started.add(worker);
    }
    int worst = 0;
    for (Process worker : started) {
      worst = Math.max(worst, worker.waitFor());
    }
    return Math.min(worst, 2);
  }
}
