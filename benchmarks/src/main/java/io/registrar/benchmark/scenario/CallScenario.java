package io.registrar.benchmark.scenario;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.registrar.Operation;
import io.registrar.Registrar;
import io.registrar.admin.AdminServer;
import io.registrar.benchmark.harness.CallerThreads;
import io.registrar.benchmark.harness.CallerThreads.Pace;
import io.registrar.benchmark.harness.Loopback;
import io.registrar.benchmark.harness.Measurements;
import io.registrar.benchmark.harness.SampleAgents;
import io.registrar.benchmark.harness.Subprocess;
import io.registrar.benchmark.harness.Trial;
import io.registrar.leader.LeaderElector;
import io.registrar.leader.LeaderListener;
import io.registrar.leader.NamedOperation;
import io.registrar.record.AgentInfo;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;

/**
 * A named operation at the leader and from a standby, in turns with a plain one at the leader.
 * {@link ComparedBuildMain} must not reach this class, since earlier builds lack its API.
 */
final class CallScenario {
  private static final int BLOCKS = 7;
  private static final Duration PATIENCE = Duration.ofMinutes(2);

  /** Beyond the leader's numbers, so that each write changes its record. */
  private static final long STANDBYS_FIRST = 1_000_000_000L;

  private static final NamedOperation<Register, String> REGISTER =
      NamedOperation.of("register", Register.class, String.class, Register::operation);

  record Register(String id, AgentInfo info) {
    static Register of(SampleAgents agents, long number) {
      return new Register(agents.id(number), agents.info(number));
    }

    Operation<String> operation() {
      return edit -> Worker.registration(id, info).perform(edit).id();
    }
  }

  private record Way(String name, Callable<Pace> turn) {}

  private CallScenario() {}

  static void run(Trial trial) throws Exception {
    List<StoreLocation> members = StoreLocation.members(trial, Loopback.freePorts(3));
    Subprocess standby = Subprocess.java(CallScenario.class, members.get(1).arguments());
    Subprocess.java(CallScenario.class, members.get(2).arguments());
    LeaderElector elector = start(members.get(0), leading -> {});
    Registrar registrar = elector.awaitLead(PATIENCE);
    SampleAgents agents = new SampleAgents(trial.options().records);
    CallerThreads callers =
        new CallerThreads(new RegistrarTarget(registrar, agents).filled().position());
    CallerThreads.Write plain =
        number ->
            RegistrarTarget.requireApplied(
                registrar.applyAndWait(Register.of(agents, number).operation()));
    double seconds = trial.options().seconds / 4;
    List<Way> ways =
        List.of(
            new Way("plain", () -> callers.measure(plain, seconds)),
            new Way("leader", () -> callers.measure(named(elector, agents), seconds)),
            new Way(
                "standby",
                () -> new Pace(standby.ask(agents.count() + " " + seconds), standby.readNumber())));
    for (int turn = 0; turn * seconds < 2 * trial.options().warmUpSeconds; turn++) {
      for (Way way : ways) {
        way.turn().call();
      }
    }
    compare(trial, ways);
  }

  /** Reports the medians of the blocks' figures, and of their ratios to the first way's. */
  private static void compare(Trial trial, List<Way> ways) throws Exception {
    Map<String, Measurements> figures = new TreeMap<>();
    for (int block = 0; block < BLOCKS; block++) {
      double[] rates = new double[ways.size()];
      double[] millis = new double[ways.size()];
      for (int turn : new int[] {0, 1, 2, 2, 1, 0}) {
        int way = (turn + block) % ways.size();
        Pace pace = ways.get(way).turn().call();
        rates[way] += pace.rate() / 2;
        millis[way] += pace.millis() / 2;
      }
      for (int way = 0; way < ways.size(); way++) {
        String name = ways.get(way).name();
        Map.of(
                name + "-rate",
                rates[way],
                name + "-rate-ratio",
                rates[way] / rates[0],
                name + "-latency",
                millis[way],
                name + "-latency-ratio",
                millis[way] / millis[0])
            .forEach(
                (figure, value) ->
                    figures.computeIfAbsent(figure, first -> new Measurements()).add(value));
      }
    }
    for (var figure : figures.entrySet()) {
      trial.report(figure.getKey(), figure.getValue().median());
    }
  }

  private static CallerThreads.Write named(LeaderElector elector, SampleAgents agents) {
    return number ->
        RegistrarTarget.requireApplied(
            elector.applyAndWait(REGISTER, Register.of(agents, number), PATIENCE));
  }

  private static LeaderElector start(StoreLocation member, LeaderListener listener)
      throws IOException {
    LeaderElector elector = member.builder(listener).operations(REGISTER).start();
    AdminServer.start(elector, Map.of("port", "0"));
    return elector;
  }

  /**
   * A standby, which hands over whenever it is elected. It takes a turn for each line with the
   * number of records and the seconds.
   */
  public static void main(String[] arguments) throws IOException {
    CompletableFuture<LeaderElector> self = new CompletableFuture<>();
    self.complete(
        start(
            StoreLocation.parse(arguments),
            leading -> self.thenAcceptAsync(LeaderElector::handOver)));
    CallerThreads callers = new CallerThreads(STANDBYS_FIRST);
    BufferedReader in = new BufferedReader(new InputStreamReader(System.in, UTF_8));
    try {
      for (String line = in.readLine(); line != null; line = in.readLine()) {
        String[] words = line.split(" ", -1);
        SampleAgents agents = new SampleAgents(Integer.parseInt(words[0]));
        Pace pace = callers.measure(named(self.join(), agents), Double.parseDouble(words[1]));
        System.out.println(pace.rate() + "\n" + pace.millis());
      }
    } catch (Exception e) { // the port would keep this process alive, and its parent waiting
      e.printStackTrace();
      System.exit(1);
    }
    System.exit(0);
  }
}
