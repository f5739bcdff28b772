package io.registrar.spark;

import io.registrar.Registrar;
import io.registrar.admin.AdminServer;
import io.registrar.leader.LeaderElector;
import io.registrar.leader.LeaderEnd;
import io.registrar.leader.LeaderListener;
import java.io.IOException;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import org.apache.spark.deploy.master.LeaderElectable;
import org.apache.spark.deploy.master.LeaderElectionAgent;
import org.apache.spark.rpc.RpcEndpoint;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Gives Spark's master one term at most, since it cannot return to standby. Thread-safe. */
final class SparkElection implements LeaderElectionAgent, LeaderListener {
  private static final Logger LOG = LoggerFactory.getLogger(SparkElection.class);

  final SparkSettings settings;
  private final Consumer<String> exit;
  private final CompletableFuture<LeaderElectable> master = new CompletableFuture<>();
  private final CompletableFuture<LeaderElector> elector = new CompletableFuture<>();
  private final AtomicBoolean over = new AtomicBoolean();
  private volatile Optional<Registrar> term = Optional.empty();

  SparkElection(SparkSettings settings, Consumer<String> exit) {
    this.settings = settings;
    this.exit = exit;
  }

  void start(LeaderElectable candidate) {
    master.complete(candidate);
    var started =
        settings
            .elector()
            .apply(settings.storage())
            .types(SparkPersistence.TYPE)
            .endIfUnreadable()
            .listener(this)
            .start();
    elector.complete(started);
    started.ended().thenAccept(end -> finish(() -> exit.accept(end.explanation())));
    try {
      if (!settings.admin().isEmpty()) {
        LOG.info("the admin port is at {}", AdminServer.start(started, settings.admin()).address());
      }
    } catch (IOException | RuntimeException e) {
      finish(
          () ->
              exit.accept(
                  "check spark.registrar.admin.*: "
                      + Objects.toString(e.getMessage(), e.toString())));
    }
  }

  private void finish(Runnable how) {
    if (!over.getAndSet(true)) {
      how.run();
    }
  }

  Registrar registrar() {
    return term.filter(leading -> !over.get())
        .orElseThrow(() -> new IllegalStateException("this master does not lead"));
  }

  /** Makes Spark exit, unless it is doing so already, and leaves the election for good. */
  void stepDown(String why) {
    LOG.warn("this master stops leading: {}", why);
    finish(master.join()::revokedLeadership);
    elector.join().standDown();
  }

  /**
   * Workers register with every master as soon as theirs dies. A recovering master counts that as
   * their answer, and drops their executors and drivers; so Spark stands by until they are done.
   */
  @Override
  public void startLeading(Registrar registrar) throws InterruptedException {
    Thread.sleep(settings.pause().toMillis());
    term = Optional.of(registrar);
    master.join().electedLeader();
    if (master.join() instanceof RpcEndpoint spark) { // unless another factory has wrapped it
      RecoveryMonitor.of(spark).awaitAlive(settings.recoverWithin());
    }
  }

  /** A revocation makes Spark exit with status 0, which must not hide a failure. */
  @Override
  public void stopLeading(LeaderEnd why) {
    if (why.next() == LeaderEnd.Next.REPAIR || why.reason() == LeaderEnd.Reason.FAULT) {
      // Not on this thread: the lead is given up, and the shutdown ends, only once it has returned.
      finish(() -> elector.join().ended().thenRun(() -> exit.accept(why.explanation())));
    } else {
      term.ifPresent(announced -> stepDown(why.explanation()));
    }
  }

  @Override
  public LeaderElectable masterInstance() {
    return master.join();
  }

  /** Hands over without a revocation, on which Spark would call exit during its shutdown. */
  @Override
  public void stop() {
    over.set(true);
    elector.thenAccept(LeaderElector::close);
  }
}
