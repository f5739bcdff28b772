package io.registrar.internal.registrar.recovery;

import io.registrar.internal.registrar.header.RegistryHeader;
import io.registrar.internal.registrar.time.TimeLedger;
import io.registrar.record.MasterInfo;
import io.registrar.record.Records;
import io.registrar.spi.Batch;
import io.registrar.spi.Header;
import io.registrar.spi.Limits;
import io.registrar.spi.RecordKey;
import io.registrar.spi.StorageException;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Writes the commits of one takeover, any of which may be its last. Used by one thread.
 *
 * <p>The first commit notes the takeover in the header, which ends the term that the {@link
 * TimeLedger} names. So that commit also hands the ledger on, whatever else it does.
 */
final class TakeoverCommits {
  private final Committer session;
  private final Limits limits;
  private final Header unknownFields;
  private RegistryHeader header;
  private Records records;

  /** Whether {@link #records} differ from the stored ones, in the ledger. */
  private boolean owesLedger;

  interface Committer {
    long commit(Batch batch) throws StorageException;
  }

  /**
   * @param taken the header that notes this takeover
   * @param clockTrusted whether this master keeps no ledger
   */
  TakeoverCommits(
      Committer session,
      Limits limits,
      FetchedRegistry fetched,
      RegistryHeader taken,
      boolean clockTrusted) {
    this.session = session;
    this.limits = limits;
    this.unknownFields = fetched.unknownFields();
    this.header = taken;
    Records found = fetched.records();
    this.owesLedger = TimeLedger.isIn(found);
    this.records =
        TimeLedger.handedOn(
            found,
            termOf(fetched.header(), found),
            Optional.of(termOf(taken, found)).filter(term -> !clockTrusted));
  }

  /** What the next commit builds on. */
  Records records() {
    return records;
  }

  /** The header so far. It need not describe the records. */
  RegistryHeader header() {
    return header;
  }

  /** Stores these records, which differ from {@link #records} in those keys; gives the version. */
  long commit(RegistryHeader next, Records after, Collection<RecordKey> changed)
      throws StorageException {
    Set<RecordKey> keys = new LinkedHashSet<>(changed);
    if (owesLedger) {
      keys.add(TimeLedger.KEY);
    }
    Batch batch = batchOf(next, after, keys);
    if (owesLedger && !fits(batch)) { // a large record can fill a commit
      session.commit(batchOf(header, records, List.of(TimeLedger.KEY)));
      batch = batchOf(next, after, changed);
    }
    long version = session.commit(batch);
    owesLedger = false;
    header = next;
    records = after;
    return version;
  }

  /** The last commit, which names the leader and notes the accepted losses; gives the version. */
  long commitLead(MasterInfo leader, TakeoverEntries losses) throws StorageException {
    Records named = losses.records().with(MasterInfo.TYPE, leader);
    Records led = TimeLedger.renamed(named, termOf(header, records), termOf(header, named));
    Set<RecordKey> changed = new LinkedHashSet<>(losses.changed());
    if (TimeLedger.isIn(led)) {
      changed.add(TimeLedger.KEY);
    }
    changed.add(MasterInfo.TYPE.keyOf(leader));
    return commit(header.withLossesNoted(), led, changed);
  }

  /** Whether the storage would take that commit. */
  boolean fits(RegistryHeader next, Records after, Collection<RecordKey> changed) {
    return fits(batchOf(next, after, changed));
  }

  private boolean fits(Batch batch) {
    return batch.keys() <= limits.maxBatchKeys()
        && batch.countedBytes() <= limits.maxBatchBytes()
        && batch.puts().stream().allMatch(it -> it.value().length <= limits.maxValueBytes());
  }

  private Batch batchOf(RegistryHeader next, Records after, Collection<RecordKey> keys) {
    Batch.Builder batch = Batch.of(next.describing(after).write(unknownFields));
    for (RecordKey key : keys) {
      after.shared(key).ifPresentOrElse(it -> batch.put(key, it.value()), () -> batch.delete(key));
    }
    return batch.build();
  }

  private static String termOf(RegistryHeader header, Records records) {
    return TimeLedger.termOf(header.history().newest(), records);
  }
}
