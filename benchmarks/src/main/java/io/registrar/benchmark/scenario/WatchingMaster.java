package io.registrar.benchmark.scenario;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.registrar.Operation;
import io.registrar.Principal;
import io.registrar.Registrar;
import io.registrar.benchmark.harness.SampleAgents;
import io.registrar.leader.LeaderElector;
import io.registrar.record.AgentInfo;
import io.registrar.watch.Watch;
import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/**
 * A master with a listener, which answers each line of {@link StandbyScenario} with a number. Each
 * change carries {@link System#nanoTime}, which on Linux is the same clock in every process.
 */
final class WatchingMaster {
  private static final String DUE = "due";

  private final SampleAgents agents = new SampleAgents(Integer.getInteger("records"));
  private final List<Double> lags = new ArrayList<>();
  private long seenVersion;
  private long next;
  private volatile long firstWriteAt;

  public static void main(String[] arguments) throws Exception {
    WatchingMaster master = new WatchingMaster();
    StoreLocation location = StoreLocation.parse(arguments);
    String crashDetection = System.getProperty("crashDetection", "");
    LeaderElector elector =
        crashDetection.isEmpty()
            ? location.elector(master::lead)
            : location.elector(master::lead, crashDetection);
    Runtime.getRuntime().addShutdownHook(new Thread(elector::close));
    elector.watch(Worker.TYPE, master::saw);
    BufferedReader in = new BufferedReader(new InputStreamReader(System.in, UTF_8));
    for (String line = in.readLine(); line != null; line = in.readLine()) {
      System.out.println(master.answer(List.of(line.split(" ", -1)), elector));
    }
  }

  private Number answer(List<String> words, LeaderElector elector) throws Exception {
    return switch (words.get(0)) {
      case "led" -> firstWriteAt;
      case "await" -> await(Long.parseLong(words.get(1)));
      case "lag" -> takeLag(Double.parseDouble(words.get(1)));
      case "fill" ->
          new RegistrarTarget(elector.registrar().orElseThrow(), agents).filled().position();
      default ->
          change(
              elector.registrar().orElseThrow(),
              Integer.parseInt(words.get(1)),
              Integer.parseInt(words.get(2)));
    };
  }

  private void lead(Registrar registrar) throws Exception {
    registrar
        .applyAndWait(registration(agents.count() - 1, System.nanoTime()), Principal.MASTER)
        .result();
    firstWriteAt = System.nanoTime();
  }

  /** Returns the version of the last change. */
  private long change(Registrar registrar, int rate, int count) throws Exception {
    CompletableFuture<?>[] writes = new CompletableFuture<?>[count];
    long start = System.nanoTime();
    for (int i = 0; i < count; i++) {
      long due = start + (i + 1) * 1_000_000_000L / rate;
      TimeUnit.NANOSECONDS.sleep(due - System.nanoTime());
      writes[i] =
          registrar
              .apply(registration(next++, due), Principal.MASTER)
              .thenAccept(RegistrarTarget::requireApplied);
    }
    CompletableFuture.allOf(writes).get();
    return registrar.registry().version();
  }

  private Operation<Worker> registration(long number, long due) {
    AgentInfo info = agents.info(number);
    Map<String, String> attributes = new HashMap<>(info.attributes());
    attributes.put(DUE, Long.toString(due));
    return Worker.registration(
        agents.id(number),
        new AgentInfo(info.hostname(), info.port(), attributes, info.resources()));
  }

  private synchronized void saw(Watch.Update<Worker> update) {
    for (Watch.Change<Worker> change : update.changes()) {
      change
          .after()
          .map(worker -> worker.attributes().get(DUE))
          .ifPresent(due -> lags.add((System.nanoTime() - Long.parseLong(due)) / 1e9));
    }
    seenVersion = update.version();
    notifyAll();
  }

  private synchronized long await(long version) throws InterruptedException {
    while (seenVersion < version) {
      wait();
    }
    return seenVersion;
  }

  /** A quantile of the lags since the last call, in seconds. */
  private synchronized double takeLag(double quantile) {
    Collections.sort(lags);
    double lag = lags.get((int) (lags.size() * quantile));
    lags.clear();
    return lag;
  }
}
