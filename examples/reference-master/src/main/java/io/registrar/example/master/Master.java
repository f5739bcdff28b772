package io.registrar.example.master;

import io.registrar.Registrar;
import io.registrar.example.master.flag.MasterFlags;
import io.registrar.example.master.http.HttpServer;
import io.registrar.leader.LeaderElector;
import io.registrar.leader.LeaderEnd;
import io.registrar.leader.LeaderListener;
import io.registrar.record.Registry;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import java.io.IOException;
import java.net.URI;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.CompletableFuture;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One master, from first to last: it takes its work directory, listens, and has a {@link
 * LeaderElector} open the storage, stand by and lead.
 *
 * <p>It listens before it opens the storage, so that a port that is taken is found before another
 * leader is fenced. What it has taken is given back last first: the lead before the port, so that
 * who comes late is sent to the next leader, and the port before the storage, which tells where
 * that is.
 */
@Singleton
final class Master implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(Master.class);

  private final MasterFlags flags;
  private final HttpServer http;
  private final LastHour lastHour;
  private final Leader leader;
  private final AgentReregistration agentReregistration;
  private final LeaderStartup leaderStartup;
  private final MasterStorage storage;
  private final StorageSwitch storageSwitch;
  private final MasterRole masterRole;
  private final CompletableFuture<LeaderElector> elector = new CompletableFuture<>();
  private final CompletableFuture<Registry> leads = new CompletableFuture<>();
  private final CompletableFuture<ExitReason> ended = new CompletableFuture<>();
  private final Deque<AutoCloseable> open = new ArrayDeque<>();
  private volatile boolean started;

  @Inject
  Master(
      MasterFlags flags,
      HttpServer http,
      LastHour lastHour,
      Leader leader,
      AgentReregistration agentReregistration,
      LeaderStartup leaderStartup,
      MasterStorage storage,
      StorageSwitch storageSwitch,
      MasterRole masterRole) {
    this.flags = flags;
    this.http = http;
    this.lastHour = lastHour;
    this.leader = leader;
    this.agentReregistration = agentReregistration;
    this.leaderStartup = leaderStartup;
    this.storage = storage;
    this.storageSwitch = storageSwitch;
    this.masterRole = masterRole;
  }

  /**
   * Begins. On return it leads, or it stands by and may lead later. If it fails, close this master.
   *
   * @param roleListener is told how it stands
   * @return the address at which it listens
   * @throws CannotStartException if anything that it needs is refused or not reached
   */
  synchronized URI start(RoleListener roleListener) throws CannotStartException {
    OwnedDirectory directory = OwnedDirectory.take(flags.workDirectory());
    open.push(directory);
    open.push(() -> elector.thenAccept(LeaderElector::close));
    URI address = listen();
    open.push(http);
    open.push(lastHour.begin(leads));
    URI advertised = flags.election().advertised(flags.ip(), address.getPort());
    masterRole.isAt(advertised);
    Service service = new Service(address, roleListener);
    LeaderElector begun =
        LeaderElector.start(storage, leaderStartup.options(directory.path(), advertised), service);
    elector.complete(begun);
    masterRole.elects(begun);
    open.push(begun::standDown);
    agentReregistration.tooManyMissing().thenAccept(ended::complete);
    CompletableFuture.anyOf(service.begun, begun.ended()).join();
    if (!service.begun.isDone()) {
      LeaderEnd end = begun.ended().join();
      throw explain(end).beforeItBegan(end.cause().orElse(null));
    }
    begun.ended().thenAccept(end -> ended.complete(explain(end)));
    started = true;
    return address;
  }

  /** Whether {@link #start} has returned; until then {@link #close} waits for it. */
  boolean hasStarted() {
    return started;
  }

  /** Completes with the records when this master first leads; never, if it does not. */
  CompletableFuture<Registry> leads() {
    return leads;
  }

  /** Completes, with the first reason, when a started master has stopped, or is to stop. */
  CompletableFuture<ExitReason> ended() {
    return ended;
  }

  /**
   * Stops: what is queued is still committed and answered, the lease is given back so that another
   * leads at once, requests in flight are answered, and everything that was taken is given back.
   * Idempotent.
   */
  @Override
  public synchronized void close() {
    while (!open.isEmpty()) {
      try {
        open.pop().close();
      } catch (Exception e) {
        LOG.error("something that this master had taken could not be given back", e);
      }
    }
  }

  private ExitReason explain(LeaderEnd end) {
    return ExitReason.of(end, storage.name());
  }

  private URI listen() throws CannotStartException {
    try {
      return http.start();
    } catch (IOException e) {
      throw new CannotStartException(
          "cannot listen on --ip="
              + flags.ip().getHostAddress()
              + " --port="
              + flags.port()
              + ": "
              + e.getMessage()
              + "; give a free port (0 for any)",
          e);
    }
  }

  /** What this master does when it is its turn. */
  private final class Service implements LeaderListener {
    private final URI address;
    private final RoleListener roleListener;
    private final CompletableFuture<Void> begun = new CompletableFuture<>();

    Service(URI address, RoleListener roleListener) {
      this.address = address;
      this.roleListener = roleListener;
    }

    @Override
    public void standBy() {
      leader.standsBy(new Standby(elector.join()));
      masterRole.changes();
      roleListener.standsBy(address);
      begun.complete(null);
    }

    @Override
    public void startLeading(Registrar registrar) {
      agentReregistration.begin(registrar, flags.failover());
      leader.leads(registrar);
      storageSwitch.startedLeading();
      masterRole.changes();
      leads.complete(registrar.registry());
      roleListener.leads(address, registrar.registry());
      begun.complete(null);
    }

    /** It leads no longer, so it says so before anything else. */
    @Override
    public void stopLeading(LeaderEnd why) {
      leader.leadsNoLonger(why, new Standby(elector.join()));
      storageSwitch.stoppedLeading(why);
      agentReregistration.close();
    }

    @Override
    public void rehearse(Registrar registrar) throws Exception {
      HttpWarmUp.play(flags, registrar);
    }
  }
}
