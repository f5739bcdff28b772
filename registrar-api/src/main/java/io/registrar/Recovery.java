package io.registrar;

import io.registrar.record.MasterInfo;
import io.registrar.record.Records;
import io.registrar.record.Registry;
import io.registrar.record.SetAside;
import io.registrar.spi.Batch;
import io.registrar.spi.CommitUnknownException;
import io.registrar.spi.Floor;
import io.registrar.spi.HeadLookup;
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
 * Takes over a registry: validates the header before fencing, acquires a session, reads and
 * verifies every record, and commits the new leader's identity. Each error states what was found
 * and what to do.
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
      recovery.validateBeforeFencing();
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

  /** A master that may not lead must not fence the current leader. */
  private void validateBeforeFencing() throws StorageException, RecoveryException {
    if (storage instanceof HeadLookup lookup) {
      registryValidation.check(lookup.readHead(options.fetchTimeout()));
      return;
    }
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
          "it is not known whether the first commit took effect; restart to find out: "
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

  /** Cached records are verified against the header, just like fetched ones. */
  private FetchedRegistry fetch(Snapshot snapshot) throws StorageException, RecoveryException {
    Optional<Records> known = warm.apply(snapshot.version());
    Optional<FetchedRegistry> fetched =
        known.isPresent()
            ? FetchedRegistry.known(snapshot, registryValidation, known.get())
            : Optional.empty();
    boolean hasHeader = snapshot.version() > 0; // version 0 has no header to verify a copy
    if (known.isPresent() && fetched.isEmpty() && hasHeader) {
      LOG.warn("the warm copy does not match the registry; reading all records");
    }
    return fetched.isPresent()
        ? fetched.get()
        : FetchedRegistry.read(snapshot, registryValidation, options);
  }

  private Recovered lead(StorageSession session, FetchedRegistry fetched) throws StorageException {
    Records led = setUnreadAside(session, fetched).with(MasterInfo.TYPE, options.master());
    RecordKey key = MasterInfo.TYPE.keyOf(options.master());
    Header header = fetched.header().describing(led).write(fetched.carried());
    Batch batch = Batch.of(header).put(key, led.bytes(key).orElseThrow()).build();
    long version = session.commit(batch, options.storeTimeout());
    return new Recovered(
        session, new Registry(version, session.epoch(), led), fetched.header(), fetched.carried());
  }

  /** Uses one commit per record, so that no batch exceeds the storage's limits. */
  private Records setUnreadAside(StorageSession session, FetchedRegistry fetched)
      throws StorageException {
    Records records = fetched.records();
    for (RecordKey key : fetched.unread()) {
      byte[] value = records.bytes(key).orElseThrow();
      RecordKey aside = SetAside.keyOf(key, value);
      records = records.withMoved(key, aside);
      Header header = fetched.header().describing(records).write(fetched.carried());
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
   * @param header the registry's metadata
   * @param carried the stored header, if it has unknown fields to preserve
   */
  record Recovered(
      StorageSession session, Registry registry, RegistryHeader header, Header carried) {}
}
