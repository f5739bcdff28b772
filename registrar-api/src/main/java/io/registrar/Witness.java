package io.registrar;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.registrar.record.JsonCodec;
import io.registrar.spi.Snapshot;
import io.registrar.spi.Storage;
import io.registrar.spi.StorageException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The file in which a machine remembers, outside of the storage, what it has seen of the registry:
 * which backend, which registry, how far. A start with another backend, with an empty store, or
 * with one set back to an older state is refused because of it; nothing ever begins silently empty.
 *
 * <p>Written at recovery and at the end, and between them lazily: it may lag behind, and never
 * leads. Thread-safe.
 */
public final class Witness {
  /** The file's name in the work directory. */
  public static final String FILE_NAME = "registry.witness";

  /** The newest format that this program reads; without the field, a witness is of format 1. */
  static final int FORMAT = 1;

  private static final JsonCodec<Sighting> CODEC = JsonCodec.of(Sighting.class);

  private final Path file;
  private final String backend;

  /** Shared with {@link #forBackend} copies, which write the same file. */
  private final Object writeLock;

  private Witness(Path file, String backend, Object writeLock) {
    this.writeLock = writeLock;
    this.file = file;
    this.backend = backend;
  }

  /**
   * The witness of a work directory.
   *
   * @param workDirectory an existing directory
   * @param backend the name of the storage provider in use
   */
  public static Witness in(Path workDirectory, String backend) {
    return new Witness(workDirectory.resolve(FILE_NAME), backend, new Object());
  }

  Witness forBackend(String other) {
    return new Witness(file, other, writeLock);
  }

  /** The file, whether it exists or not. */
  public Path file() {
    return file;
  }

  /** The backend in use. */
  public String backend() {
    return backend;
  }

  /**
   * What was seen last, if anything ever was.
   *
   * @throws IOException if the file cannot be read, or is no witness
   */
  Optional<Sighting> last() throws IOException {
    byte[] bytes;
    try {
      bytes = Files.readAllBytes(file);
    } catch (NoSuchFileException e) {
      return Optional.empty();
    }
    try {
      Sighting seen = CODEC.decode(bytes);
      if (seen.backend() == null || seen.registry() == null) {
        throw new IllegalArgumentException("it lacks the backend or the registry's id");
      }
      if (seen.format() > FORMAT) {
        throw new IllegalArgumentException(
            "it is of format "
                + seen.format()
                + ", and this program reads format "
                + FORMAT
                + ": start the newer program");
      }
      return Optional.of(seen);
    } catch (IllegalArgumentException e) {
      throw new IOException("it is no witness: " + e.getMessage(), e);
    }
  }

  /**
   * Refuses a backend that the registry of this work directory is not in: before that is opened, so
   * that nothing is made where nothing was meant.
   *
   * @throws RecoveryException naming the backend that it is in, or if the file cannot be read
   */
  public void requireSameBackend() throws RecoveryException {
    lastHere();
  }

  /**
   * Tells a storage what it wanted to be remembered, so that it keeps away from an older copy of
   * its engine. {@link Registrar#recover} and {@link RegistryReader} do so themselves; a master
   * that uses the storage before, as for an election, calls this first.
   *
   * @throws RecoveryException if the file cannot be read, or names another backend
   */
  public void remind(Storage storage) throws RecoveryException {
    lastHere().ifPresent(seen -> storage.recall(seen.remembered()));
  }

  /**
   * Remembers a registry that was just filled, unless something is remembered already: that is for
   * the master to judge, which then knows the registry from this machine's past. It also marks the
   * directory as a master's.
   *
   * @param storage that the registry is in
   * @throws IOException if the file cannot be read or written
   * @throws StorageException if the storage cannot be read
   */
  public void begin(Storage storage, Duration timeout) throws IOException, StorageException {
    if (last().isEmpty()) {
      try (Snapshot filled = storage.read(timeout)) {
        write(
            new Sighting(
                backend,
                RegistryHead.of(filled).registry(),
                filled.epoch(),
                filled.version(),
                storage.toRemember(),
                FORMAT));
      }
    }
  }

  /**
   * The backend that the registry was last seen in, if it is not the one in use. That is a mistake
   * in the configuration, or the registry has moved; only what is stored in the one in use can
   * tell.
   *
   * @throws RecoveryException if the file cannot be read
   */
  public Optional<String> otherBackend() throws RecoveryException {
    return lastAnywhere().filter(seen -> !isHere(seen)).map(Sighting::backend);
  }

  /** What was seen last in this very backend. */
  Optional<Sighting> lastHere() throws RecoveryException {
    Optional<Sighting> seen = lastAnywhere();
    if (seen.isPresent() && !isHere(seen.get())) {
      throw elsewhere(seen.get());
    }
    return seen;
  }

  /** Whether this was seen in the backend in use. */
  boolean isHere(Sighting seen) {
    return seen.backend().equals(backend);
  }

  /** Refuses a start with another backend than the one that the registry was seen in. */
  RecoveryException elsewhere(Sighting seen) {
    return new RecoveryException(
        "the records that this work directory belongs to are in the registry storage '"
            + seen.backend()
            + "', and this start asks for '"
            + backend
            + "'; use --registry="
            + seen.backend()
            + " (if they have moved from there, that start tells where they are, and this one"
            + " succeeds afterwards), or, to begin anew with nothing, first move aside "
            + file,
        null);
  }

  /** What was seen last, in whatever backend. */
  Optional<Sighting> lastAnywhere() throws RecoveryException {
    try {
      return last();
    } catch (IOException e) {
      throw new RecoveryException(
          "the witness "
              + file
              + " cannot be read ("
              + e.getMessage()
              + "); if the storage is known to be the right one, move that file aside and start again",
          e);
    }
  }

  /** Replaces the file as one, synced, so that a crash leaves the old one or the new one. */
  void write(Sighting seen) throws IOException {
    synchronized (writeLock) {
      replace(seen);
    }
  }

  private void replace(Sighting seen) throws IOException {
    Path fresh = file.resolveSibling(FILE_NAME + ".new");
    byte[] bytes = CODEC.encode(seen, null);
    try (FileChannel channel =
        FileChannel.open(
            fresh,
            StandardOpenOption.CREATE,
            StandardOpenOption.WRITE,
            StandardOpenOption.TRUNCATE_EXISTING)) {
      ByteBuffer left = ByteBuffer.wrap(bytes);
      while (left.hasRemaining()) {
        channel.write(left);
      }
      channel.force(true);
    }
    Files.move(fresh, file, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
  }

  /**
   * What was seen of a registry.
   *
   * @param backend the storage provider that it was in
   * @param registry its id
   * @param epoch the highest epoch seen
   * @param version the highest acknowledged version seen
   * @param remembered what the storage wants to know again at the next start
   * @param format of the file
   */
  record Sighting(
      String backend,
      String registry,
      long epoch,
      long version,
      @JsonInclude(JsonInclude.Include.NON_EMPTY) Map<String, Long> remembered,
      int format) {

    /** What there is to know of a registry that has moved, before it was seen at its new place. */
    static Sighting of(RegistrySuccessor there) {
      return new Sighting(
          there.backend(), there.registry(), there.epoch(), there.version(), Map.of(), FORMAT);
    }

    /** An earlier version's witness remembers nothing for the storage. */
    Sighting(
        String backend,
        String registry,
        long epoch,
        long version,
        @Nullable Map<String, Long> remembered,
        int format) {
      this.backend = backend;
      this.registry = registry;
      this.epoch = epoch;
      this.version = version;
      this.remembered = remembered == null ? Map.of() : Map.copyOf(remembered);
      this.format = format;
    }
  }
}
