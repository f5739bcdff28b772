package io.registrar.campaign.embedder;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.registrar.Operation;
import io.registrar.Outcome;
import io.registrar.OutcomeUnknownException;
import io.registrar.Refusal;
import io.registrar.Registrar;
import io.registrar.RegistrarException;
import io.registrar.RequestKey;
import io.registrar.Witness;
import io.registrar.admin.AdminServer;
import io.registrar.campaign.check.CurrentRead;
import io.registrar.campaign.check.State;
import io.registrar.campaign.check.Write;
import io.registrar.leader.ElectorBuilder;
import io.registrar.leader.LeaderElector;
import io.registrar.leader.LeaderEnd;
import io.registrar.leader.LeaderListener;
import io.registrar.leader.NamedOperation;
import io.registrar.record.Registry;
import io.registrar.spi.UnavailableException;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * A master that takes requests on its standard input, and reports on its standard output.
 *
 * <p>Its arguments are its work directory, a file of settings, one {@code name=value} a line, its
 * name and its admin port. New settings make it start another elector, unless this one has moved
 * the registry there. It waits for them when the registry has moved, and exits after any other end
 * of its elector.
 */
public final class Embedder implements LeaderListener {
  /** So many calls of the named operation may be under way at once. */
  public static final int CALLERS = 16;

  /** Outlasts most failovers, but not the longest faults. */
  private static final Duration CALL_TIMEOUT = Duration.ofSeconds(15);

  private static final NamedOperation<Write, String> WRITE =
      NamedOperation.of("write", Write.class, String.class, Apply::new);

  /** Longer than any step of the clocks, since a fault may make all of them wrong at once. */
  private static final Duration RECEIPTS_KEPT = Duration.ofDays(3 * 365);

  private static volatile Optional<Embedder> current = Optional.empty();

  private static final Lookout LOOKOUT =
      new Lookout(moment -> System.out.println("process moment " + moment));

  private final String run = UUID.randomUUID().toString().substring(0, 8);
  private final LeaderElector elector;
  private final Leases leases;
  private volatile List<String> lines;
  private volatile boolean movedItself;

  private Embedder(Path work, List<String> lines, String name) {
    leases = new Leases(name, this::say);
    this.lines = lines;
    Map<String, String> settings = settings(lines);
    String storage = settings.remove("registry");
    String registry = settings.remove("registry_name");
    Optional<String> crashDetection = Optional.ofNullable(settings.remove("crash_detection"));
    ElectorBuilder builder =
        LeaderElector.on(storage, work, settings)
            .name(registry)
            .types(Entry.TYPE)
            .operations(WRITE)
            .options(
                // One witness file through all moves.
                options -> options.types(leases.types()).witness(Witness.in(work, storage)))
            .listener(this);
    crashDetection.ifPresent(builder::crashDetection);
    elector = builder.start();
  }

  public static void main(String[] arguments) throws Exception {
    LOOKOUT.readLog();
    Pulse.start(now -> System.out.println("process pulse " + now));
    Thread requests = new Thread(Embedder::serve, "requests");
    requests.setDaemon(true);
    requests.start();
    Runtime.getRuntime()
        .addShutdownHook(new Thread(() -> current.ifPresent(it -> it.elector.close())));
    Path file = Path.of(arguments[1]);
    while (true) {
      Embedder master = new Embedder(Path.of(arguments[0]), Files.readAllLines(file), arguments[2]);
      master.runUntilReconfigured(file, arguments[3]);
      master.say("health CLOSING"); // a disk that hangs may hold that up
      master.elector.close();
    }
  }

  private void runUntilReconfigured(Path file, String port)
      throws IOException, InterruptedException {
    current = Optional.of(this);
    say("started " + AdminServer.start(elector, Map.of("port", port)).address());
    elector.watch(Entry.TYPE, new Mirror(this::say));
    leases.expiring().forEach(type -> elector.watch(type, leases::hear));
    while (true) {
      LeaderEnd end = elector.ended().getNow(null);
      List<String> now = Files.readAllLines(file);
      if (!now.equals(lines)) {
        if (!movedItself || end != null) {
          return;
        }
        lines = now;
        movedItself = false;
      }
      if (end != null && end.hasMoved()) {
        say("health MOVED from " + settings(lines).get("registry_name"));
      } else {
        say("health " + elector.health().state() + " " + elector.health().explanation());
        if (end != null) {
          System.exit(1);
        }
      }
      TimeUnit.MILLISECONDS.sleep(100);
    }
  }

  private static Map<String, String> settings(List<String> lines) {
    Map<String, String> settings = new HashMap<>();
    lines.forEach(line -> settings.put(line.split("=", 2)[0], line.split("=", 2)[1]));
    return settings;
  }

  @Override
  public void startLeading(Registrar registrar) {
    say("begins");
    say("health LEADING");
  }

  @Override
  public void stopLeading(LeaderEnd why) {
    say("ends " + System.nanoTime() + " " + why.reason() + " " + why.explanation());
    movedItself |= why.hasMoved();
    String what = why.hasMoved() ? "left " + settings(lines).get("registry_name") : "stopped";
    say(what + " " + why.explanation());
  }

  private static void serve() {
    ExecutorService reads = Executors.newFixedThreadPool(10); // no read waits for a thread
    ThreadPoolExecutor callers =
        new ThreadPoolExecutor(CALLERS, CALLERS, 0, TimeUnit.SECONDS, new LinkedBlockingQueue<>());
    callers.prestartAllCoreThreads(); // later ones would look like a leak
    RunningTime time = new RunningTime();
    new BufferedReader(new InputStreamReader(System.in, UTF_8))
        .lines()
        .map(line -> line.split(" "))
        .forEach(
            words -> {
              Embedder master = current.orElseThrow();
              switch (words[0]) {
                case "write" -> master.write(parse(words));
                case "call" -> callers.execute(() -> master.call(parse(words)));
                case "renew" -> master.renew(Integer.parseInt(words[1]));
                case "read" -> reads.execute(master::read);
                case "current" -> reads.execute(() -> master.readCurrent(words[1], time));
                case "snapshots" ->
                    reads.execute(
                        () -> LOOKOUT.awaitSnapshot(Duration.ofMillis(Long.parseLong(words[1]))));
                default -> master.reportUsage();
              }
            });
    Runtime.getRuntime().halt(0); // the campaign is gone
  }

  private static Write parse(String[] words) {
    return new Write(
        Long.parseLong(words[1]),
        Integer.parseInt(words[2]),
        Long.parseLong(words[3]),
        Integer.parseInt(words[4]));
  }

  private void call(Write write) {
    try {
      answer(write.number(), elector.applyAndWait(WRITE, write, CALL_TIMEOUT), null);
    } catch (RegistrarException | InterruptedException | RuntimeException e) {
      answer(write.number(), null, e);
    }
  }

  private void write(Write write) {
    Optional<Registrar> registrar = elector.registrar();
    if (registrar.isEmpty()) {
      say("failed " + write.number() + " standby");
    } else {
      registrar
          .get()
          .apply(write.hasKey() ? once(write) : new Apply(write))
          .whenComplete((outcome, failure) -> answer(write.number(), outcome, failure));
    }
  }

  private void renew(int slot) {
    elector.registrar().ifPresent(registrar -> leases.renew(registrar, slot));
  }

  private static Operation<String> once(Write write) {
    return RequestKey.of("campaign", Long.toString(write.number()), write.toString())
        .keptFor(RECEIPTS_KEPT)
        .once(String.class, new Apply(write));
  }

  private void answer(long number, Outcome<String> outcome, Throwable failure) {
    if (outcome instanceof Outcome.Applied<String> applied) {
      say("applied " + number + " " + applied.result());
    } else if (outcome instanceof Outcome.Unchanged<String> repeated) {
      say("repeated " + number + " " + repeated.result());
    } else if (outcome instanceof Outcome.Refused<String> refused
        && refused.cause() == Refusal.Cause.CONFLICT) {
      say("refused " + number + " " + refused.reason());
    } else if (failure instanceof RegistrarException) {
      String kind = failure instanceof OutcomeUnknownException ? "unknown " : "failed ";
      say(kind + number + " " + failure.getClass().getSimpleName());
    } else {
      say("wrong write " + number + " ended with " + (outcome == null ? failure : outcome));
    }
  }

  private void read() {
    try {
      say("read " + text(elector.copy().registry()));
    } catch (UnavailableException e) {
      say("unread " + e.getMessage());
    }
  }

  private void readCurrent(String id, RunningTime time) {
    long began = time.millis();
    try {
      Registry records = elector.current(CurrentRead.LIMIT);
      say("current " + id + " " + (time.millis() - began) + " " + text(records));
    } catch (UnavailableException e) {
      say("uncurrent " + id + " " + (time.millis() - began));
    } catch (InterruptedException | RuntimeException e) {
      say("wrong a current read ended with " + e);
    }
  }

  private static String text(Registry records) {
    Stream<Entry> head = records.get(Entry.TYPE, Entry.HEAD).stream();
    return text(Entry.state(Stream.concat(head, records.withPrefix(Entry.TYPE, Entry.CELL))));
  }

  private void reportUsage() {
    System.gc();
    long heap = ManagementFactory.getMemoryMXBean().getHeapMemoryUsage().getUsed();
    int threads = ManagementFactory.getThreadMXBean().getThreadCount();
    say("usage " + heap + " " + threads + " " + Path.of("/proc/self/fd").toFile().list().length);
  }

  static String text(State state) {
    return state.position() + " " + state.chain() + " " + state.cells();
  }

  private void say(String line) {
    System.out.println(run + " " + line.replace('\n', ' '));
  }
}
