package io.registrar.spark;

import io.registrar.Registrar;
import io.registrar.RegistrarOptions;
import io.registrar.admin.AdminServer;
import io.registrar.leader.LeaderElector;
import io.registrar.leader.LeaderEnd;
import io.registrar.leader.LeaderListener;
import io.registrar.leader.LeaderOptions;
import io.registrar.record.MasterInfo;
import java.io.IOException;
import java.util.Optional;
import java.util.UUID;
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

  private final SparkSettings settings;
  private final Consumer<String> exit;

  // Spark creates its engine, which needs this object, before it names the master.
  private final CompletableFuture<LeaderElectable> master = new CompletableFuture<>();
  private final CompletableFuture<LeaderElector> elector = new CompletableFuture<>();
  private final AtomicBoolean over = new AtomicBoolean();
  private volatile Optional<Registrar> term = Optional.empty();

  /**
   * @param exit is told why this master can never lead
   */
  SparkElection(SparkSettings settings, Consumer<String> exit) {
    this.settings = settings;
    this.exit = exit;
  }

  LeaderElectionAgent start(LeaderElectable candidate) throws IOException {
    master.complete(candidate);
    RegistrarOptions options =
        RegistrarOptions.leading(describe(candidate))
            .types(SparkEntry.TYPES)
            .witness(settings.witness())
            .build();
    LeaderElector started =
        LeaderElector.start(settings.storage(), LeaderOptions.of(options), this);
    elector.complete(started);
    try {
      if (!settings.admin().isEmpty()) {
        LOG.info("the admin port is at {}", AdminServer.start(started, settings.admin()).address());
      }
    } catch (IOException | RuntimeException e) {
      stop();
      throw e;
    }
    started.ended().thenAccept(this::ended);
    return this;
  }

  private static MasterInfo describe(LeaderElectable candidate) {
    String id = UUID.randomUUID().toString();
    if (candidate instanceof RpcEndpoint endpoint) {
      var address = endpoint.rpcEnv().address();
      return new MasterInfo(id, address.host(), address.toSparkURL(), "");
    }
    return new MasterInfo(id, "", "", "");
  }

  private void ended(LeaderEnd end) {
    if (!over.getAndSet(true)) {
      exit.accept(end.explanation());
    }
  }

  /**
   * @throws IllegalStateException unless this master leads
   */
  Registrar registrar() {
    return term.filter(leading -> !over.get())
        .orElseThrow(() -> new IllegalStateException("this master does not lead"));
  }

  /** Makes Spark exit, unless it is doing so already, and leaves the election for good. */
  void stepDown(String why) {
    if (!over.getAndSet(true)) {
      LOG.error("this master steps down, and must be started again: {}", why);
      master.join().revokedLeadership();
      elector.join().standDown();
    }
  }

  @Override
  public void startLeading(Registrar registrar) {
    term = Optional.of(registrar);
    if (!over.get()) {
      master.join().electedLeader();
    }
  }

  @Override
  public void stopLeading(LeaderEnd why) {
    stepDown(why.explanation());
  }

  @Override
  public LeaderElectable masterInstance() {
    return master.join();
  }

  /** Hands over without a revocation, on which Spark would call exit during its shutdown. */
  @Override
  public void stop() {
    over.set(true);
    elector.join().close();
  }
}
