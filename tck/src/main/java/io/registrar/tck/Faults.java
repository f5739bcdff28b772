package io.registrar.tck;

import java.io.Closeable;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.function.Consumer;

/**
 * [For backend authors] What a backend lets the kit do to its engine, beyond what the kit can do by
 * itself. The rules that need a fault which is not offered are shown as not applicable, with this
 * reason. Immutable.
 */
public final class Faults {
  static final Hook<Place> FILES = new Hook<>();
  static final Hook<Long> DISK_BYTES = new Hook<>();
  static final Hook<Disguise> FOREIGN = new Hook<>();
  static final Hook<Connection> CONNECTION = new Hook<>();
  static final Hook<Forgetting> FORGETTING = new Hook<>();
  static final Hook<ErrorReply> ERRORS = new Hook<>();
  static final Hook<Callable<? extends RestartableEngine>> RESTARTS = new Hook<>();
  static final Hook<UnsafeTargets> UNSAFE = new Hook<>();
  static final Hook<Callable<? extends ReplicatedEngine>> REPLICAS = new Hook<>();

  private static final Faults NONE = new Faults(Map.of());

  private final Map<Hook<?>, Object> offered;

  private Faults(Map<Hook<?>, Object> offered) {
    this.offered = offered;
  }

  /** No faults: the kit cannot access the engine. */
  public static Faults none() {
    return NONE;
  }

  /**
   * The registry is kept in files below this directory, and in nothing else: the kit may change,
   * delete and roll back any of them while the storage is closed (rule 7.1). It also deletes them
   * under an open storage, and expects {@code Storage.deletedFile} to notice. A backend without
   * that method still passes, and its report says that it lacks it.
   */
  public Faults withFiles(Place place) {
    return with(FILES, place);
  }

  /**
   * The registry is kept below the target's work directory: the kit may put it on a small disk, and
   * fill it (rule 7.3).
   *
   * @param bytes a size on which the storage opens and has room for some megabytes of records
   */
  public Faults withFullDisk(long bytes) {
    return with(DISK_BYTES, bytes);
  }

  /** How to put something of another format in the registry's place (rule 7.2). */
  public Faults withForeignFormat(Disguise disguise) {
    return with(FOREIGN, disguise);
  }

  /**
   * The engine is reached over TCP, and several clients may reach it at once: the kit may put a
   * proxy of its own between, and cut the connection of a commit (rules 5.2, 7.3).
   *
   * @param engine where the engine listens, on this machine
   * @param detour how a target is reached through the proxy
   */
  public Faults withConnection(InetSocketAddress engine, Detour detour) {
    return with(CONNECTION, new Connection(engine, detour));
  }

  /**
   * The engine keeps old versions for a while, and snapshots or feeds read them: the kit may have
   * it forget them at once, as a compaction does, while those are open, and between the requests of
   * a call (rules 4.2, 4.3, 9.2, 9.4).
   */
  public Faults withForgetting(Forgetting how) {
    return with(FORGETTING, how);
  }

  /**
   * A gateway or pooler before the engine may answer with an error although the request takes
   * effect, as with HTTP's 504: the kit's proxy may send that error in the place of a reply, and
   * then close the connection (rules 5.1, 5.2). Needs {@link #withConnection}.
   *
   * @since 1.1.0
   */
  public Faults withErrorReply(ErrorReply error) {
    return with(ERRORS, error);
  }

  /**
   * The engine is a server that can die while its clients live on: the kit may start one for a
   * single test, and restart it before and during calls (rules 2.2, 7.3, 8.2, 9.1, 9.5). Needs
   * {@link #withConnection}, whose detour must also work for the targets of this engine.
   *
   * @param start starts an engine that no other test uses, and returns when it answers
   * @since 1.2.0
   */
  public Faults withRestart(Callable<? extends RestartableEngine> start) {
    return with(RESTARTS, start);
  }

  /**
   * The engine has settings that would break the contract and that the backend cannot override,
   * such as not syncing: the kit checks that {@code open} refuses them (rule 7.4).
   *
   * @since 1.2.0
   */
  public Faults withUnsafeTargets(UnsafeTargets targets) {
    return with(UNSAFE, targets);
  }

  /**
   * The engine copies its data from a primary to replicas: the kit may start such a set for a
   * single test, stall its replication, resume it and fail over (rules 2.2, 4.2, 5.1, 9.1).
   *
   * @param start starts a set that no other test uses, configured as the backend requires in
   *     production, and returns when every replica follows the primary
   * @since 1.3.0
   */
  public Faults withReplicas(Callable<? extends ReplicatedEngine> start) {
    return with(REPLICAS, start);
  }

  private <T> Faults with(Hook<T> hook, T value) {
    Map<Hook<?>, Object> more = new HashMap<>(offered);
    more.put(hook, value);
    return new Faults(more);
  }

  /** One thing that a backend may offer. */
  static final class Hook<T> {
    @SuppressWarnings("unchecked") // with() puts only a T under this key
    Optional<T> in(Faults faults) {
      return Optional.ofNullable((T) faults.offered.get(this));
    }
  }

  /** Where a target keeps its files. */
  @FunctionalInterface
  public interface Place {
    /** The directory, as soon as the target has been opened once. */
    Path of(StorageTarget target);
  }

  /** Writes data of a foreign format at the location of a target that was never opened. */
  @FunctionalInterface
  public interface Disguise {
    void lay(StorageTarget target) throws Exception;
  }

  /** Makes the engine discard its history. */
  @FunctionalInterface
  public interface Forgetting {
    /**
     * Returns when the engine has dropped what it can of this open registry's earlier versions. If
     * that affects other registries too, the rules must not run in parallel.
     */
    void forget(StorageTarget target) throws Exception;
  }

  /**
   * Encodes an error reply in the engine's protocol. Called by several threads.
   *
   * @since 1.1.0
   */
  @FunctionalInterface
  public interface ErrorReply {
    /**
     * The bytes of an error that leaves open whether the request takes effect; none if the protocol
     * has no such answer to it. Must not block or throw.
     *
     * @param request the first bytes of the request as the client sent them, at least one
     */
    byte[] to(byte[] request);
  }

  /**
   * A running engine that one test has to itself. The kit closes it at the end of that test.
   *
   * @since 1.2.0
   */
  public interface RestartableEngine extends Closeable {
    /**
     * A registry in this engine that nobody has opened.
     *
     * @param directory an empty directory, for the target's work directory
     */
    StorageTarget target(Path directory) throws Exception;

    /** Where the engine listens on this machine, before and after a restart. */
    InetSocketAddress address();

    /**
     * Kills the engine without an orderly shutdown, starts it on the same data, and returns when it
     * answers. What it kept only in memory must be gone. Never called by two threads at once.
     */
    void restart() throws Exception;
  }

  /**
   * A running primary with its replicas, which one test has to itself. The kit makes one call at a
   * time, and closes the set at the end of that test, even while replicas are stalled.
   *
   * @since 1.3.0
   */
  public interface ReplicatedEngine extends Closeable {
    /**
     * A registry in this set that nobody has opened. The target names the servers as in production,
     * and stays valid after a failover.
     *
     * @param directory an empty directory, for the target's work directory
     */
    StorageTarget target(Path directory) throws Exception;

    /** The number of servers beside the primary: at least one, and always the same. */
    int replicas();

    /**
     * Cuts one replica off from the primary's writes. Nothing that is written after this returns
     * reaches that replica until {@link #resume} or {@link #failOver}, which may be a minute later,
     * times the kit's time factor. Clients can still reach every server. The kit may stall all
     * replicas, one after the other.
     *
     * @param replica from 0 to {@code replicas() - 1}; each number means another current replica
     */
    void stall(int replica) throws Exception;

    /** Ends every stall, and returns when the set has a primary that every replica follows. */
    void resume() throws Exception;

    /**
     * Kills the primary and puts a replica in its place, so that the writes that no replica has
     * received are lost for good. Then ends every stall, and returns when the set again has {@link
     * #replicas} replicas that follow. Called only while all replicas are stalled.
     */
    void failOver() throws Exception;
  }

  /**
   * Sets up engines whose settings would break the contract.
   *
   * @since 1.2.0
   */
  @FunctionalInterface
  public interface UnsafeTargets {
    /**
     * Sets up each such engine, passes a target in it to the check, and then removes the engine. No
     * other test may be affected.
     *
     * @param directory an empty directory, for the targets' work directory
     * @param check throws an {@link AssertionError} unless {@code open} refuses the target
     */
    void offer(Path directory, Consumer<StorageTarget> check) throws Exception;
  }

  /** Routes a target's connections through a proxy. */
  @FunctionalInterface
  public interface Detour {
    /** The same registry, with this address in the place of the engine's. */
    StorageTarget through(StorageTarget target, InetSocketAddress proxy);
  }

  /** Where the engine listens, and how it is reached through a proxy. */
  record Connection(InetSocketAddress engine, Detour detour) {}
}
