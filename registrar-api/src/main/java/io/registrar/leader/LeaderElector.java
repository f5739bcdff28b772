package io.registrar.leader;

import io.registrar.Registrar;
import io.registrar.spi.Candidate;
import io.registrar.spi.UnavailableException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * Makes a master highly available: start several of them on one storage, and one leads at a time.
 *
 * <pre>{@code
 * RegistrarOptions options = RegistrarOptions.leading(me).witness(witness).build();
 * LeaderElector elector =
 *     LeaderElector.start(
 *         () -> provider.open(settings, timeout), LeaderOptions.of(options), this::lead);
 * Runtime.getRuntime().addShutdownHook(new Thread(elector::close));
 * }</pre>
 *
 * <p>It opens the storage, and waits for one that is away. It stands for election where the storage
 * elects, and keeps a copy of the records meanwhile. When it is elected, it recovers the registry
 * and has the {@link LeaderListener} lead with it, until the lead is lost or given back. Then it
 * stands by again, or ends ({@link AfterLostLead}). After an unknown outcome the storage is opened
 * anew; after damage it always ends. On a storage without an election it leads at once.
 *
 * <p>Who leads is decided by the election, who can write by the storage's fence alone: a master
 * that has not noticed yet that it was deposed changes nothing. Thread-safe.
 */
public final class LeaderElector implements AutoCloseable {
  private final StandbyState standby;
  private final ElectorLoop life;

  private LeaderElector(StandbyState standby, ElectorLoop life) {
    this.standby = standby;
    this.life = life;
  }

  /** Begins, on threads of its own, which do not keep the process alive; does not block. */
  public static LeaderElector start(
      StorageSource storage, LeaderOptions options, LeaderListener listener) {
    StandbyState standby = new StandbyState(options);
    LeaderElector elector =
        new LeaderElector(standby, new ElectorLoop(storage, options, listener, standby));
    elector.life.begin();
    return elector;
  }

  /**
   * What to lead with, from just before {@link LeaderListener#startLeading} until this master is to
   * stop. Does not block.
   */
  public Optional<Registrar> registrar() {
    return life.registrar();
  }

  /** How this master stands. Does not block. */
  public LeaderHealth health() {
    return life.health();
  }

  /**
   * Who leads, this master included; empty if nobody does, or the storage elects nobody. Blocks for
   * some seconds at most; many who ask at once share one question.
   *
   * @throws UnavailableException if that cannot be found out now
   */
  public Optional<Candidate> leader() throws UnavailableException {
    return life.registrar().isPresent() ? Optional.of(standby.self()) : standby.leader();
  }

  /**
   * The records, at the leader and on a standby: those of a standby are read anew if they are older
   * than they may be and have changed, and are shown as old as they are if the storage is away.
   *
   * @throws UnavailableException if they cannot be read now, and never were
   */
  public RegistryCopy copy() throws UnavailableException {
    Optional<RegistryCopy> own = own();
    return own.isPresent() ? own.get() : standby.copy();
  }

  /** The last copy, however old; nothing is read, and nothing blocks. */
  public Optional<RegistryCopy> lastCopy() {
    return own().or(standby::lastCopy);
  }

  private Optional<RegistryCopy> own() {
    return registrar().map(leads -> new RegistryCopy(leads.registry(), Duration.ZERO));
  }

  /**
   * Hands over, if this master leads and there is an election: what is queued is committed and
   * answered, and another leads at once. Then this one is as after any loss. Does not block.
   */
  public void resign() {
    life.resign();
  }

  /**
   * Hands over as {@link #resign} does, and stands by again in this process, also where one that
   * has lost the lead is to end. Another master leads meanwhile, if one comes within ten seconds.
   */
  public void handOver() {
    life.handOver();
  }

  /**
   * Hands over, and stands for election no more, but still tells who leads and shows its copy, so
   * that whoever comes late is sent on. Blocks until it is done, unless the {@link LeaderListener}
   * calls it: then it is done once that has returned. Idempotent.
   */
  public void standDown() {
    life.standDown();
  }

  /**
   * Completes when this master will not lead any more, with the reason, once all is given back but
   * the storage; never exceptionally.
   */
  public CompletableFuture<LeaderEnd> ended() {
    return life.ended().copy();
  }

  /** As {@link #standDown}, and closes the storage. To be called after it has ended, too. */
  @Override
  public void close() {
    life.standDown();
    if (life.isCalledFromWithin()) {
      life.ended().thenRun(standby::close);
    } else {
      standby.close();
    }
  }
}
