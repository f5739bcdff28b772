package io.registrar.tck;

import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.Optional;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/**
 * [For backend authors] What a backend lets the kit do to its engine, beyond what the kit can do by
 * itself. The rules that need a fault which is not offered are shown as not applicable, with this
 * reason. Immutable.
 */
public final class Faults {
  private static final Faults NONE = new Faults(null, 0, null, null, null, null);

  private final @Nullable Place files;
  private final long diskBytes;
  private final @Nullable Disguise foreign;
  private final @Nullable Connection connection;
  private final @Nullable Forgetting forgetting;
  private final @Nullable ErrorReply errors;

  private Faults(
      @Nullable Place files,
      long diskBytes,
      @Nullable Disguise foreign,
      @Nullable Connection connection,
      @Nullable Forgetting forgetting,
      @Nullable ErrorReply errors) {
    this.files = files;
    this.diskBytes = diskBytes;
    this.foreign = foreign;
    this.connection = connection;
    this.forgetting = forgetting;
    this.errors = errors;
  }

  /** No faults: the kit cannot access the engine. */
  public static Faults none() {
    return NONE;
  }

  /**
   * The registry is kept in files below this directory, and in nothing else: the kit may change,
   * delete and roll back any of them while the storage is closed (rule 7.1).
   */
  public Faults withFiles(Place place) {
    return new Faults(place, diskBytes, foreign, connection, forgetting, errors);
  }

  /**
   * The registry is kept below the target's work directory: the kit may put it on a small disk, and
   * fill it (rule 7.3).
   *
   * @param bytes a size on which the storage opens and has room for some megabytes of records
   */
  public Faults withFullDisk(long bytes) {
    return new Faults(files, bytes, foreign, connection, forgetting, errors);
  }

  /** How to put something of another format in the registry's place (rule 7.2). */
  public Faults withForeignFormat(Disguise disguise) {
    return new Faults(files, diskBytes, disguise, connection, forgetting, errors);
  }

  /**
   * The engine is reached over TCP, and several clients may reach it at once: the kit may put a
   * proxy of its own between, and cut the connection of a commit (rules 5.2, 7.3).
   *
   * @param engine where the engine listens, on this machine
   * @param detour how a target is reached through the proxy
   */
  public Faults withConnection(InetSocketAddress engine, Detour detour) {
    return new Faults(
        files, diskBytes, foreign, new Connection(engine, detour), forgetting, errors);
  }

  /**
   * The engine keeps old versions for a while, and snapshots or feeds read them: the kit may have
   * it forget them at once, as a compaction does, while those are open, and between the requests of
   * a call (rules 4.2, 4.3, 9.2, 9.4).
   */
  public Faults withForgetting(Forgetting how) {
    return new Faults(files, diskBytes, foreign, connection, how, errors);
  }

  /**
   * A gateway or pooler before the engine may answer with an error although the request takes
   * effect, as with HTTP's 504: the kit's proxy may send that error in the place of a reply, and
   * then close the connection (rules 5.1, 5.2). Needs {@link #withConnection}.
   */
  public Faults withErrorReply(ErrorReply error) {
    return new Faults(files, diskBytes, foreign, connection, forgetting, error);
  }

  Optional<ErrorReply> errors() {
    return Optional.ofNullable(errors);
  }

  Optional<Forgetting> forgetting() {
    return Optional.ofNullable(forgetting);
  }

  Optional<Place> files() {
    return Optional.ofNullable(files);
  }

  OptionalLong diskBytes() {
    return diskBytes > 0 ? OptionalLong.of(diskBytes) : OptionalLong.empty();
  }

  Optional<Disguise> foreign() {
    return Optional.ofNullable(foreign);
  }

  Optional<Connection> connection() {
    return Optional.ofNullable(connection);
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

  /** Words an error in the engine's protocol. Called by several threads. */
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

  /** Routes a target's connections through a proxy. */
  @FunctionalInterface
  public interface Detour {
    /** The same registry, with this address in the place of the engine's. */
    StorageTarget through(StorageTarget target, InetSocketAddress proxy);
  }

  /** Where the engine listens, and how it is reached through a proxy. */
  record Connection(InetSocketAddress engine, Detour detour) {}
}
