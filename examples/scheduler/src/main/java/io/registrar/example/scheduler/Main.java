package io.registrar.example.scheduler;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.toMap;

import io.registrar.Registrar;
import io.registrar.failover.FailoverListener;
import io.registrar.failover.FailoverOptions;
import io.registrar.leader.LeaderElector;
import io.registrar.leader.LeaderEnd;
import io.registrar.leader.LeaderListener;
import io.registrar.record.Agent;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Scanner;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.stream.Stream;

/**
 * Runs {@code scheduler STORAGE WORK_DIR [port=PORT] [OPTION=VALUE...]}, reading one command per
 * line. With a port, it also takes commands there, and runs until it is stopped.
 */
final class Main implements LeaderListener, FailoverListener {
  private volatile CompletableFuture<Console> console = new CompletableFuture<>();

  public static void main(String[] given) throws Exception {
    if (given.length < 2) {
      System.err.println("usage: scheduler STORAGE WORK_DIR [port=PORT] [OPTION=VALUE...]");
      System.exit(2);
    }
    String storage = given[0];
    Path workDir = Path.of(given[1]);
    Map<String, String> settings =
        Stream.of(given).skip(2).map(s -> s.split("=", 2)).collect(toMap(s -> s[0], s -> s[1]));
    String port = settings.remove("port");
    Main main = new Main();
    try (LeaderElector elector =
        LeaderElector.on(storage, workDir, settings)
            .types(Job.TYPE, JobCount.TYPE, Lease.TYPE, JobEvent.TYPE)
            .listener(main)
            .start()) {
      elector.ended().thenAccept(Main::ended);
      if (port != null) {
        CommandPort.open(
            Integer.parseInt(port), () -> Optional.ofNullable(main.console.getNow(null)));
        Runtime.getRuntime().addShutdownHook(new Thread(elector::close));
      }
      Scanner lines = new Scanner(System.in, UTF_8);
      while (lines.hasNextLine()) {
        try { // blocks until this master leads
          System.out.println(main.console.get().answer(lines.nextLine()));
        } catch (ExecutionException e) {
          System.out.println("not done: " + e.getMessage());
        }
      }
      if (port != null) {
        elector.ended().join();
      }
    }
  }

  @Override
  public void startLeading(Registrar registrar) {
    console.complete(new Console(new Scheduler(registrar, FailoverOptions.DEFAULT, this)));
  }

  @Override
  public void stopLeading(LeaderEnd why) {
    console = new CompletableFuture<>();
  }

  @Override
  public void unreachable(Agent worker) {
    System.err.println("scheduler: given up: " + worker.id());
  }

  @Override
  public void tooManyMissing(int missing, int recovered) {
    System.err.println("scheduler: it stops: " + missing + " of " + recovered + " are missing");
    Runtime.getRuntime().halt(1);
  }

  @Override
  public void pruned(List<String> workers) {} // only the history remembers them

  private static void ended(LeaderEnd why) {
    if (why.reason() != LeaderEnd.Reason.CLOSED) {
      System.err.println("scheduler: it stops: " + why.explanation());
      Runtime.getRuntime().halt(1);
    }
  }
}
