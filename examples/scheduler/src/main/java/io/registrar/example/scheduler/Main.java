package io.registrar.example.scheduler;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.inject.Guice;
import io.registrar.Registrar;
import io.registrar.failover.FailoverListener;
import io.registrar.failover.FailoverOptions;
import io.registrar.guice.ElectorModule;
import io.registrar.leader.LeaderElector;
import io.registrar.leader.LeaderEnd;
import io.registrar.leader.LeaderListener;
import io.registrar.leader.RegistrarFlags;
import io.registrar.record.Agent;
import java.util.List;
import java.util.Optional;
import java.util.Scanner;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;

/**
 * Runs {@code scheduler --registry=NAME --work_dir=PATH [--port=PORT]}, reading one command per
 * line. With a port, it also takes commands there, and runs until it is stopped.
 */
final class Main implements LeaderListener, FailoverListener {
  private volatile CompletableFuture<Console> console = new CompletableFuture<>();

  public static void main(String[] given) throws Exception {
    RegistrarFlags flags = RegistrarFlags.parse(given, "port");
    Optional<Integer> port = flags.find("port", Integer::parseInt);
    Main main = new Main();
    ElectorModule module =
        new ElectorModule(
            flags,
            builder ->
                builder.types(Job.TYPE, JobCount.TYPE, Lease.TYPE, JobEvent.TYPE).listener(main));
    LeaderElector elector = Guice.createInjector(module).getInstance(LeaderElector.class);
    if (port.isPresent()) {
      CommandPort.open(port.get(), elector, () -> Optional.ofNullable(main.console.getNow(null)));
    }
    CompletableFuture<Void> input = CompletableFuture.runAsync(main::answerLines);
    if (port.isEmpty()) {
      input.thenRun(elector::close);
    }
    System.exit(elector.awaitExit());
  }

  private void answerLines() {
    for (Scanner lines = new Scanner(System.in, UTF_8); lines.hasNextLine(); ) {
      try { // blocks until this master leads
        System.out.println(console.get().answer(lines.nextLine()));
      } catch (ExecutionException | InterruptedException e) {
        System.out.println("not done: " + e.getMessage());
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
}
