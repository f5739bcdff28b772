package io.registrar.cli;

import io.registrar.cli.member.ConnectionFlags;
import io.registrar.cli.member.MasterClient;
import io.registrar.snapshot.Selection;
import io.registrar.snapshot.SnapshotFile;
import io.registrar.spi.Header;
import io.registrar.spi.Snapshot;
import io.registrar.spi.Storage;
import io.registrar.spi.StorageCatalog;
import io.registrar.spi.StorageException;
import io.registrar.spi.StoredRecord;
import java.io.InputStream;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;

/**
 * [Internal] Where a verb reads a registry from: a running master, leader or standby, or a directly
 * opened storage. Reading fences no session.
 */
public final class RegistrySource {
  /** A standby waits a minute for its storage before it says why it has no snapshot. */
  private static final Duration ANSWERED_WITHIN = Duration.ofSeconds(90);

  private final CommandSpec verb;
  private final RegistryLocation place;

  private final ConnectionFlags master = new ConnectionFlags();
  private @Nullable MasterClient latest;

  /** Declares the flags for a verb. */
  public RegistrySource(CommandSpec verb, StorageCatalog catalog) {
    this.verb = verb;
    verb.addMixin("master", CommandSpec.forAnnotatedObject(master));
    this.place = RegistryLocation.takenBy(verb, catalog);
  }

  /** Whether the source is a master rather than a storage. */
  public boolean isMaster() {
    if (master.isGiven() && place.isGiven()) {
      throw new ParameterException(verb.commandLine(), "give --master or --registry, not both");
    }
    return !place.isGiven();
  }

  /** Streams the master's response for this path. */
  public InputStream download(String path) throws CannotRunException, InterruptedException {
    return client().download(path);
  }

  /** The client of the masters that were named. */
  public MasterClient client() throws CannotRunException {
    if (latest == null) { // the login's files may be pipes, which give their text once
      latest = master.client(verb.commandLine(), "registrar snapshot save", ANSWERED_WITHIN);
    }
    return latest;
  }

  /** The same with the login's files read anew, for a verb that outlasts a renewal of them. */
  public MasterClient freshClient() throws CannotRunException {
    latest = null;
    return client();
  }

  /** Why reading has failed, and the proxy if the answer came through one. */
  public String explain(StorageException failure) {
    return failure.getMessage() + (latest == null ? "" : latest.proxyNote());
  }

  /**
   * Opens a current snapshot; closing it also closes the source.
   *
   * @param only the records needed; others may be included
   */
  public Snapshot open(Selection only)
      throws CannotRunException, StorageException, InterruptedException {
    if (isMaster()) {
      String query =
          Stream.of(only.kind().map(kind -> "kind=" + kind), only.id().map(RegistrySource::id))
              .flatMap(Optional::stream)
              .collect(Collectors.joining("&", "?", ""));
      // Turns off the pacing of saves.
      InputStream answer = client().download("/snapshot" + query, Map.of("Priority", "u=0"));
      return SnapshotFile.open("the master's answer", answer);
    }
    FileOwnership owner = place.preserveOwnership();
    try {
      return read(place.open(), owner);
    } catch (CannotRunException | StorageException | RuntimeException e) {
      owner.close();
      throw e;
    }
  }

  private static Snapshot read(Storage storage, FileOwnership owner) throws StorageException {
    try {
      return new Opened(owner, storage, storage.read(RegistryLocation.TIMEOUT));
    } catch (StorageException | RuntimeException e) {
      storage.close();
      throw e;
    }
  }

  private static String id(String id) {
    return "id=" + URLEncoder.encode(id, StandardCharsets.UTF_8);
  }

  private record Opened(FileOwnership owner, Storage storage, Snapshot snapshot)
      implements Snapshot {
    @Override
    public long version() {
      return snapshot.version();
    }

    @Override
    public long epoch() {
      return snapshot.epoch();
    }

    @Override
    public Header header() {
      return snapshot.header();
    }

    @Override
    public Optional<StoredRecord> next() throws StorageException {
      return snapshot.next();
    }

    @Override
    public void close() {
      try (owner;
          storage) {
        snapshot.close();
      }
    }
  }
}
