package io.registrar.internal.registrar.recovery;

import io.registrar.RegistrarOptions;
import io.registrar.internal.base.thread.Reports;
import io.registrar.internal.records.failure.UnreadableRecordsException;
import io.registrar.internal.registrar.header.HeaderMigration;
import io.registrar.internal.registrar.header.RegistryHeader;
import io.registrar.internal.registrar.witness.UnfitRegistryException;
import io.registrar.internal.registrar.witness.Unreadable;
import io.registrar.record.ConversionCommit;
import io.registrar.record.MigrationMark;
import io.registrar.record.Migrator;
import io.registrar.record.Records;
import io.registrar.spi.RecordKey;
import io.registrar.spi.StorageException;
import java.util.ArrayList;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The part of a takeover that makes the stored records fit this program: it sets aside those that
 * it may, and applies pending migrations. Any later leader can go on from each of its commits.
 *
 * @param found the version that the takeover found
 */
record StoredConversion(
    Migrator migrator,
    RegistrarOptions options,
    TakeoverCommits commits,
    TakeoverProgress progress,
    long found) {
  private static final Logger LOG = LoggerFactory.getLogger(StoredConversion.class);

  /**
   * @throws UnfitRegistryException before the first write, if a record can be neither converted nor
   *     set aside
   */
  void run(FetchedRegistry fetched) throws StorageException, UnfitRegistryException {
    try {
      List<RecordKey> unfit = new ArrayList<>(fetched.unread());
      if (migrator.isPending(commits.records())) {
        migrator.reached(commits.records());
        long left = migrator.left(commits.records());
        Reports.add(
            () ->
                LOG.info(
                    "migration {} is pending; checking that its {} records can be converted",
                    Migrator.newest(options.migrations()),
                    left));
        unfit.addAll(migrator.leftOut(fetched.readable()));
      }
      setAside(unfit);
      while (migrator.isPending(commits.records())) {
        convert(migrator.plan(commits.records()));
      }
    } catch (UnreadableRecordsException e) {
      throw Unreadable.refusal(e, found);
    }
  }

  /** Uses one commit per record, so that no batch exceeds the storage's limits. */
  private void setAside(List<RecordKey> keys) throws StorageException {
    int count = 0;
    for (RecordKey key : keys) {
      RecordKey aside = ConversionCommit.placeAside(commits.records(), key);
      store(ConversionCommit.settingAside(commits.records(), key, migrator.former()));
      progress.setAside(++count);
      Reports.add(
          () ->
              LOG.warn(
                  "the record {} cannot be read by this program, and is kept as {}", key, aside));
    }
  }

  private void convert(List<ConversionCommit> plan)
      throws StorageException, UnfitRegistryException {
    requireRoomForNotes(plan.get(0));
    for (ConversionCommit stamps : migrator.former().stampsBeforeConversion(commits.records())) {
      store(stamps);
    }
    Reports.add(() -> LOG.info("migrating the records, in {} commits", plan.size()));
    int count = 0;
    for (ConversionCommit commit : plan) {
      Records after = commit.after(commits.records());
      List<RecordKey> changed = new ArrayList<>(commit.keys());
      if (++count == plan.size() && found > 0) {
        TakeoverEntries entry = TakeoverEntries.ofConversion(after, commits.header(), options);
        after = entry.records();
        changed.addAll(entry.changed());
      }
      commits.commit(marked(after), after, changed);
      migrator.reached(after);
      progress.converted(after, count, plan.size());
    }
    int done = MigrationMark.in(commits.records()).done();
    Reports.add(() -> LOG.info("the records have had migration {}", done));
  }

  /** The plan bounds everything else, but the notes of its migrations must all go first. */
  private void requireRoomForNotes(ConversionCommit first) throws UnfitRegistryException {
    Records after = first.after(commits.records());
    if (!commits.fits(marked(after), after, first.keys())) {
      throw new UnfitRegistryException(
          "the descriptions of the pending migrations, up to migration "
              + MigrationMark.in(after).begun()
              + ", are too large for one commit of this storage; shorten them, or deploy fewer"
              + " migrations at a time",
          null);
    }
  }

  /** Leaves the registry at its level, so an older program can still lead it. */
  private void store(ConversionCommit commit) throws StorageException {
    commits.commit(commits.header(), commit.after(commits.records()), commit.keys());
  }

  /** The header that keeps out every program which cannot read these records. */
  private RegistryHeader marked(Records records) {
    return commits.header().migratedTo(HeaderMigration.of(records));
  }
}
