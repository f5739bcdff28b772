package io.registrar.admin.internal.state;

import io.registrar.Registrar;
import io.registrar.admin.internal.access.AccessHistory;
import io.registrar.admin.internal.config.AdminSettings;
import io.registrar.admin.internal.config.RetentionFlags;
import io.registrar.internal.elector.view.ElectorView;
import io.registrar.leader.LeaderElector;
import io.registrar.leader.RegistryCopy;
import io.registrar.record.Migrator;
import io.registrar.record.Registry;
import io.registrar.spi.Candidate;
import io.registrar.spi.UnavailableException;
import java.net.URI;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/**
 * Holds what serves this master's requests: nothing during startup, then a standby's copy or, while
 * leading, the registrar. Requests may arrive at any time; those that need a leader are redirected
 * or asked to retry. Thread-safe.
 */
public final class ServedRegistry implements AutoCloseable {
  private final RetentionFlags retention;
  private final Optional<AccessHistory> access;
  private volatile Optional<ElectorView> elector = Optional.empty();
  private volatile Optional<URI> address = Optional.empty();
  private final AtomicReference<@Nullable Registrar> serving = new AtomicReference<>();
  private volatile boolean led;
  private volatile boolean ownPort;
  private CompletableFuture<Void> termOver = new CompletableFuture<>();
  private CompletableFuture<Void> nextTerm = new CompletableFuture<>();
  private Runnable leave = () -> {};
  private boolean closed;

  public ServedRegistry(AdminSettings settings) {
    this.retention = settings.retention();
    this.access = settings.access().credentials().map(AccessHistory::new);
  }

  /** Sets the elector, and the address at which operators reach this master. */
  public synchronized void attach(ElectorView running, URI advertised) {
    address = Optional.of(advertised);
    ownPort = !advertised.toString().equals(running.placement().options().master().address());
    if (!closed) {
      leave = OpenPorts.of(running).add(advertised, retention);
    }
    elector = Optional.of(running);
  }

  /** Serves as leader, and records changes of access until the registrar ends. Idempotent. */
  public synchronized void leads(Registrar registrar) {
    if (closed || serving.get() == registrar || registrar.hasTerminated()) {
      return;
    }
    serving.set(registrar);
    led = true;
    CompletableFuture<Void> over = new CompletableFuture<>();
    termOver = over;
    registrar.terminated().thenRun(() -> over.complete(null));
    // A standby must not keep the records of its last term beside its copy.
    registrar.terminated().thenRun(() -> serving.compareAndSet(registrar, null));
    access.ifPresent(history -> history.follow(registrar, over));
    nextTerm.complete(null);
    nextTerm = new CompletableFuture<>();
  }

  /** Completes when this master next begins to lead. All callers share it; none completes it. */
  public synchronized CompletableFuture<Void> nextTerm() {
    return nextTerm;
  }

  /** The registrar, if this master is in the leader role. It may already have terminated. */
  public Optional<Registrar> registrar() {
    Optional<Registrar> known = Optional.ofNullable(serving.get());
    return elector.isEmpty() || elector.get().registrar().equals(known) ? known : Optional.empty();
  }

  /** The elector, if this master is a standby. */
  public Optional<ElectorView> standby() {
    return elector.filter(it -> (led || !it.terms().isStarting()) && registrar().isEmpty());
  }

  /**
   * Where operators reach the leader, if another master leads. Blocks for a few seconds at most.
   *
   * @throws UnavailableException if that cannot be determined; a retry may succeed
   */
  public Optional<URI> another() throws UnavailableException {
    return another(ElectorView::leader);
  }

  /** As {@link #another()}, to be shown. An old answer may do for a try, but not as a fact. */
  public Optional<URI> anotherLately() throws UnavailableException {
    return another(ElectorView::recentLeader);
  }

  private interface Question {
    Optional<Candidate> ask(ElectorView standby) throws UnavailableException;
  }

  private Optional<URI> another(Question leader) throws UnavailableException {
    // With a registrar, this master is about to lead.
    ElectorView standby = standby().filter(it -> it.registrar().isEmpty()).orElse(null);
    Candidate found = standby == null ? null : leader.ask(standby).orElse(null);
    if (standby == null || found == null) {
      return Optional.empty();
    }
    String url = addressOf(found, standby);
    try {
      URI uri = URI.create(url);
      if (uri.getAuthority() != null) {
        return Optional.of(uri);
      }
    } catch (IllegalArgumentException e) {
      throw new UnavailableException("the leader's address '" + url + "' is not a valid URL", e);
    }
    throw new UnavailableException("the leader's address '" + url + "' is not a valid URL");
  }

  private String addressOf(Candidate found, ElectorView standby) throws UnavailableException {
    Optional<String> recorded =
        OpenPorts.of(standby).isRecorded() ? recordedAddress(found, standby) : Optional.empty();
    if (recorded.isEmpty() && ownPort) {
      throw new UnavailableException(whyNoAddress(found, standby));
    }
    return recorded.orElse(found.address());
  }

  /** The address is in a record, so a standby that refuses the records cannot blame the leader. */
  private static String whyNoAddress(Candidate found, ElectorView standby) {
    String at = found.address().isEmpty() ? "" : " at '" + found.address() + "'";
    return standby
        .standing()
        .againstServing()
        .map(refusal -> "this master cannot look up the leader's admin port: " + refusal.words())
        .orElse("the leader" + at + " has not started an admin port, or has closed it");
  }

  private Optional<String> recordedAddress(Candidate found, ElectorView standby) {
    ElectorView view = standby;
    return currentCopy(standby)
        .flatMap(copy -> AdminAddress.of(found, copy.registry().records()))
        .or(
            () ->
                view.standing().unreadable().flatMap(stuck -> StoredAddress.of(view).find(found)));
  }

  /** The copy, refreshed if that takes under a second: status and probes must not hang. */
  public Optional<RegistryCopy> currentCopy(ElectorView standby) {
    standby.localCopy().refresh(Duration.ofSeconds(1));
    return standby.lastCopy();
  }

  /** The records that are in memory, however old. */
  public Optional<Registry> records() {
    return elector.flatMap(LeaderElector::lastCopy).map(RegistryCopy::registry);
  }

  /** Has no migrations before the storage was first opened, when there are no records either. */
  public Migrator migrator() {
    return elector.map(it -> it.localCopy().latest().migrator()).orElse(Migrator.NONE);
  }

  /** The advertised address; empty before startup. */
  public Optional<URI> address() {
    return address;
  }

  /** The elector; empty before startup. */
  public Optional<ElectorView> elector() {
    return elector;
  }

  /** Stops the work of the current term, which may go on without the admin port. */
  @Override
  public synchronized void close() {
    closed = true;
    leave.run();
    termOver.complete(null);
  }
}
