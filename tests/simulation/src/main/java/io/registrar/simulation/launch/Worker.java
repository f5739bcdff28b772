package io.registrar.simulation.launch;

import io.registrar.simulation.Options;
import io.registrar.simulation.Promise;
import io.registrar.simulation.Run;
import io.registrar.simulation.kernel.Threads;
import io.registrar.simulation.scenario.Scenario;
import io.registrar.simulation.world.Disk;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.IntStream;

/** Runs its share of the seeds or the mistakes, in a JVM with the rewritten classes. */
public final class Worker {
  private final Threads threads;
  private final Path home;
  private long seeds;
  private long lived;

  private Worker(Threads threads, Path home) {
    this.threads = threads;
    this.home = home;
  }

  /** Takes the checkout's directory, its own number, that of all workers, and the command line. */
  public static void main(String[] given) throws IOException, ReflectiveOperationException {
    int own = Integer.parseInt(given[1]);
    int all = Integer.parseInt(given[2]);
    Options options = Options.parse(List.of(given).subList(3, given.length));
    Thread.setDefaultUncaughtExceptionHandler(Run::threadFailed);
    Worker worker =
        new Worker(
            (Threads) Class.forName("java.lang.ThreadHooks").getConstructor().newInstance(),
            Files.createTempDirectory(Path.of("/dev/shm"), "simulation"));
    boolean passed = true;
    try {
      worker.play(0, Options.parse(List.of("0")), Scenario::warmUp);
      if (options.has("mistakes")) {
        List<Mistake> mistakes = chosen(Path.of(given[0]), options);
        IntStream share = IntStream.range(0, mistakes.size()).filter(i -> i % all == own);
        passed = worker.catchesAll(share.mapToObj(mistakes::get).toList(), options);
      } else {
        for (long seed = options.first() + own; seed <= options.last(); seed += all) {
          passed &= worker.holds(seed, options);
          if (own == 0 && (seed - options.first()) % (50L * all) == 49L * all) {
            print("At seed %d of %d", seed, options.last());
          }
        }
      }
    } finally {
      Disk.delete(worker.home);
    }
    Run.seen().forEach((kind, times) -> print("%9d %s", times, kind));
    print(
        "%d runs and %.1f virtual hours in %d processor seconds",
        worker.seeds, worker.lived / 3600e9, processorTime().toSeconds());
    System.exit(passed ? 0 : 1);
  }

  static List<Mistake> chosen(Path checkout, Options options) throws IOException {
    List<Mistake> all = Mistake.all(checkout);
    List<String> names =
        options.names("mistakes").orElseGet(() -> all.stream().map(Mistake::name).toList());
    List<Mistake> chosen = all.stream().filter(it -> names.contains(it.name())).toList();
    if (chosen.size() < names.size()) {
      throw new IllegalArgumentException("mistakes.txt lacks one of " + names);
    }
    return chosen;
  }

  private boolean holds(long seed, Options options) throws IOException {
    Duration before = processorTime();
    Run run = scenario(seed, options);
    if (options.has("hashes")) {
      long millis = processorTime().minus(before).toMillis();
      print(
          "seed %d: %016x, %d steps, %d ms",
          seed, run.scheduler.hash(), run.scheduler.steps(), millis);
    }
    Optional<String> broken = run.broken();
    if (broken.isEmpty()
        && options.has("twice")
        && scenario(seed, options).scheduler.hash() != run.scheduler.hash()) {
      broken = Optional.of(Promise.A_SEED_REPEATS.words());
    }
    broken.ifPresent(
        words ->
            print(
                "Seed %d breaks a promise: %s%nTo replay it: %s%nThe last events:%n%s",
                seed, words, options.replay(seed), run.lastEvents()));
    return broken.isEmpty();
  }

  /** Seed by seed, so that a hard one holds up no report. */
  private boolean catchesAll(List<Mistake> mistakes, Options options) throws IOException {
    List<Mistake> left = new ArrayList<>(mistakes);
    for (long seed = options.first(); seed <= options.last() && !left.isEmpty(); seed++) {
      for (Mistake mistake : List.copyOf(left)) {
        System.setProperty(Mistake.PROPERTY, mistake.name());
        Run run = scenario(seed, mistake.onLog() ? options.with("log") : options);
        if (run.broken().isPresent()) {
          print("%s is caught by seed %d: %.160s", mistake.name(), seed, run.broken().get());
          left.remove(mistake);
        }
      }
    }
    left.forEach(it -> print("%s is NOT CAUGHT", it.name()));
    return left.isEmpty();
  }

  private Run scenario(long seed, Options options) throws IOException {
    Run run = play(seed, options, it -> new Scenario(it).play());
    seeds++;
    lived += run.now();
    return run;
  }

  private Run play(long seed, Options options, Run.Play play) throws IOException {
    Path directory = Files.createTempDirectory(home, "");
    Run run = new Run(seed, threads, directory, options);
    run.play(play);
    Disk.delete(directory);
    return run;
  }

  private static Duration processorTime() {
    return ProcessHandle.current().info().totalCpuDuration().orElseThrow();
  }

  private static void print(String format, Object... values) {
    System.out.println(String.format(Locale.ROOT, format, values));
  }
}
