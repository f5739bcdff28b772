package io.registrar;

import io.registrar.record.MasterInfo;
import io.registrar.record.Records;
import io.registrar.record.Registry;
import io.registrar.record.SetAside;
import io.registrar.spi.Batch;
import io.registrar.spi.CommitUnknownException;
import io.registrar.spi.Floor;
import io.registrar.spi.Header;
import io.registrar.spi.RecordKey;
import io.registrar.spi.Snapshot;
import io.registrar.spi.Storage;
import io.registrar.spi.StorageException;
import io.registrar.spi.StorageSession;
import java.time.Duration;
import java.util.Optional;
import java.util.function.LongFunction;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Takes over a registry: looks before it fences, acquires, reads and verifies every record, and
 * commits who leads now. Each refusal says what was found, and what to do.
 */
final class Recovery {
  private static final Logger LOG = LoggerFactory.getLogger(Recovery.class);

  private final Storage storage;
  private final RegistrarOptions options;
  private final LongFunction<Optional<Records>> warm;
  private final RegistryValidation registryValidation;

  private Recovery(Storage storage, RegistrarOptions options, LongFunction<Optional<Records>> warm)
      throws RecoveryException {
    this.storage = storage;
    this.options = options;
    this.warm = warm;
    this.registryValidation = RegistryValidation.of(storage, options);
  }

  /**
   * @param warm the records at a version, if this process has them in memory
   * @throws RecoveryException if the registry may not or cannot be led; no session is left open
   */
  static Recovered run(
      Storage storage, RegistrarOptions options, LongFunction<Optional<Records>> warm)
      throws RecoveryException {
    Recovery recovery = new Recovery(storage, options, warm);
    try {
      long start = System.nanoTime();
      recovery.look();
      return recovery.takeOver(recovery.acquire(), start);
    } catch (StorageException e) {
      throw notRecovered(e);
    }
  }

  /**
   * Does not look first: this master has just written the header, and on ZooKeeper a look reads all
   * records.
   */
  static Recovered afterMove(Storage storage, RegistrarOptions options, Records moved)
      throws RecoveryException {
    Recovery recovery = new Recovery(storage, options, version -> Optional.of(moved));
    try {
      long start = System.nanoTime();
      return recovery.takeOver(recovery.acquire(), start);
    } catch (StorageException e) {
      throw notRecovered(e);
    }
  }

  private static RecoveryException notRecovered(StorageException e) {
    return new RecoveryException("the registry cannot be recovered: " + e.getMessage(), e);
  }

  private StorageSession acquire() throws StorageException {
    return storage.acquire(options.master().id(), Floor.NONE, options.fetchTimeout());
  }

  /** A master that must not lead should not have fenced the one that does. */
  private void look() throws StorageException, RecoveryException {
    try (Snapshot current = storage.read(options.fetchTimeout())) {
      registryValidation.check(current);
    }
  }

  private Recovered takeOver(StorageSession session, long start) throws RecoveryException {
    try {
      FetchedRegistry fetched;
      try (Snapshot snapshot = session.snapshot()) {
        fetched = fetch(snapshot);
      }
      long fetchNanos = System.nanoTime() - start;
      options
          .observer()
          .recovered(
              Duration.ofNanos(fetchNanos),
              fetched.records().size(),
              fetched.records().sizeBytes());
      return lead(session, fetched);
    } catch (CommitUnknownException e) {
      session.close();
      throw new RecoveryException(
          "it is not known whether the first commit took effect; start again to find out: "
              + e.getMessage(),
          e);
    } catch (StorageException e) {
      session.close();
      throw notRecovered(e);
    } catch (RecoveryException | RuntimeException | Error e) {
      session.close();
      throw e;
    }
  }

  /** What is known already is verified by the header, as what is read is. */
  private FetchedRegistry fetch(Snapshot snapshot) throws StorageException, RecoveryException {
    Optional<Records> known = warm.apply(snapshot.version());
    Optional<FetchedRegistry> fetched =
        known.isPresent()
            ? FetchedRegistry.known(snapshot, registryValidation, known.get())
            : Optional.empty();
    boolean isFounded =
        snapshot.version() > 0; // before that there is no header to believe a copy by
    if (known.isPresent() && fetched.isEmpty() && isFounded) {
      LOG.warn("the copy that was kept warm is not the registry; all of it is read");
    }
    return fetched.isPresent()
        ? fetched.get()
        : FetchedRegistry.read(snapshot, registryValidation, options);
  }

  private Recovered lead(StorageSession session, FetchedRegistry fetched) throws StorageException {
    Records led = setUnreadAside(session, fetched).with(MasterInfo.TYPE, options.master());
    RecordKey key = MasterInfo.TYPE.keyOf(options.master());
    Header header = fetched.header().over(led).write(fetched.carried());
    Batch batch = Batch.of(header).put(key, led.bytes(key).orElseThrow()).build();
    long version = session.commit(batch, options.storeTimeout());
    return new Recovered(
        session, new Registry(version, session.epoch(), led), fetched.header(), fetched.carried());
  }

  /** Each by a commit of its own, so that no number of them is too much for the storage. */
  private Records setUnreadAside(StorageSession session, FetchedRegistry fetched)
      throws StorageException {
    Records records = fetched.records();
    for (RecordKey key : fetched.unread()) {
      byte[] value = records.bytes(key).orElseThrow();
      RecordKey aside = SetAside.keyOf(key, value);
      records = records.withMoved(key, aside);
      Header header = fetched.header().over(records).write(fetched.carried());
      session.commit(
          Batch.of(header).delete(key).put(aside, value).build(), options.storeTimeout());
      LOG.warn("the record {} cannot be read by this program, and is kept as {}", key, aside);
    }
    return records;
  }

  /**
   * A registry that this master leads.
   *
   * @param session to commit with
   * @param registry the state, with this master in it
   * @param header what does not change about the registry
   * @param carried what later headers carry over from the stored one
   */
  record Recovered(
      StorageSession session, Registry registry, RegistryHeader header, Header carried) {}
}
