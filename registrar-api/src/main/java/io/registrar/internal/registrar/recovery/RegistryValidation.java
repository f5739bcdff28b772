package io.registrar.internal.registrar.recovery;

import io.registrar.RegistrarOptions;
import io.registrar.RegistryState;
import io.registrar.internal.base.backend.DamageAdvice;
import io.registrar.internal.base.disk.Denials;
import io.registrar.internal.base.message.Causes;
import io.registrar.internal.base.thread.Reports;
import io.registrar.internal.registrar.header.RegistryHeader;
import io.registrar.internal.registrar.header.RegistrySuccessor;
import io.registrar.internal.registrar.witness.UnfitRegistryException;
import io.registrar.internal.registrar.witness.UnwritableWitnessException;
import io.registrar.internal.registrar.witness.WitnessCheck;
import io.registrar.internal.registrar.witness.WitnessFile;
import io.registrar.record.Records;
import io.registrar.spi.Capability;
import io.registrar.spi.HeadLookup;
import io.registrar.spi.Header;
import io.registrar.spi.RecordKey;
import io.registrar.spi.Snapshot;
import io.registrar.spi.Storage;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Checks that this program may lead a registry: it must be the one that this machine has seen
 * before, complete, active, and at a supported feature level (rules 7.1 and 7.2 of the storage
 * contract).
 */
public final class RegistryValidation {
  private static final Logger LOG = LoggerFactory.getLogger(RegistryValidation.class);

  private final Optional<WitnessCheck> witness;
  private final int newestLevel;
  private final MigrationCheck migrations;

  private RegistryValidation(
      Optional<WitnessCheck> witness, int newestLevel, MigrationCheck migrations) {
    this.witness = witness;
    this.newestLevel = newestLevel;
    this.migrations = migrations;
  }

  /** Reads the witness; do so before reading the storage, which it must not be ahead of. */
  public static RegistryValidation of(Storage storage, RegistrarSetup setup)
      throws UnfitRegistryException {
    RegistrarOptions options = setup.options();
    boolean witnessed =
        options.witness().isPresent() && storage.capabilities().contains(Capability.DURABLE);
    return new RegistryValidation(
        witnessed
            ? Optional.of(
                WitnessCheck.of(
                    new WitnessFile(options.witness().get(), setup.directory()),
                    storage,
                    setup.calls()))
            : Optional.empty(),
        setup.newestLevel(),
        setup.migrationCheck());
  }

  /**
   * Validates a registry's header.
   *
   * @return its header, or empty if the registry has never been written and may be created
   */
  public Optional<RegistryHeader> check(Snapshot snapshot) throws UnfitRegistryException {
    return check(snapshot.header(), snapshot.epoch(), snapshot.version());
  }

  public Optional<RegistryHeader> check(HeadLookup.Head head) throws UnfitRegistryException {
    return check(head.header(), head.epoch(), head.version());
  }

  /** Validates a header that was obtained without a snapshot. */
  public Optional<RegistryHeader> check(Header head, long epoch, long version)
      throws UnfitRegistryException {
    if (version == 0 && head.isEmpty()) {
      if (witness.isPresent()) {
        witness.get().requireNothingSeen();
      }
      return Optional.empty();
    }
    RegistryHeader header = readHeader(head);
    checkProgram(header);
    if (header.state() != RegistryState.ACTIVE) {
      throw inactive(header, epoch, version);
    }
    if (witness.isPresent()) {
      witness.get().requireCovered(header, epoch, version);
    }
    return Optional.of(header);
  }

  /**
   * Records in the witness that a standby has seen this head, if it may lead that registry. The
   * witness may lag, so a failure stops no reader; the check of each second reports it.
   */
  public void saw(HeadLookup.Head head) throws UnfitRegistryException {
    try {
      record(head, Denials.REPORT);
    } catch (UnwritableWitnessException e) {
      Reports.add(() -> LOG.debug("the witness lags", e));
    }
  }

  /** As {@link #saw}, and returns why a takeover could not write the witness; empty if it could. */
  Optional<String> sawAndRehearsed(HeadLookup.Head head) throws UnfitRegistryException {
    try {
      record(head, Denials.RETRY);
      if (witness.isPresent()) {
        witness.get().requireWritable();
      }
      return Optional.empty();
    } catch (UnwritableWitnessException e) {
      return Optional.of(String.valueOf(e.getMessage()));
    }
  }

  private void record(HeadLookup.Head head, Denials denials)
      throws UnfitRegistryException, UnwritableWitnessException {
    if (witness.isPresent() && !head.header().isEmpty()) {
      witness.get().saw(readHeader(head.header()), head.epoch(), head.version(), denials);
    }
  }

  private static RegistryHeader readHeader(Header head) throws UnfitRegistryException {
    try {
      return RegistryHeader.read(head);
    } catch (IllegalArgumentException e) {
      throw new UnfitRegistryException(
          "the storage holds something, but not a registry of this program: its header cannot be read ("
              + Causes.message(e)
              + "); use another registry name or location. If the header was changed by hand, only a"
              + " snapshot from a master that still leads, or a backup, helps",
          e);
    }
  }

  private void checkProgram(RegistryHeader header) throws UnfitRegistryException {
    if (header.format() != RegistryHeader.FORMAT) {
      throw new UnfitRegistryException(
          "the registry is of format "
              + header.format()
              + ", and this program reads format "
              + RegistryHeader.FORMAT
              + "; use the program that wrote it",
          null);
    }
    if (!header.hasLevelKnownTo(newestLevel)) {
      throw new UnfitRegistryException(
          "the registry is at feature level "
              + header.level()
              + ", and this program knows levels up to "
              + newestLevel
              + "; start a newer program",
          null);
    }
    migrations.requireFit(header);
  }

  private UnfitRegistryException inactive(RegistryHeader header, long epoch, long version) {
    String refusal = header.inactivity() + ": it must not be led";
    RegistrySuccessor there = header.successor();
    if (there != null) {
      refusal += "; " + there.advice();
      if (witness.isPresent()) {
        refusal += "; " + witness.get().sawMove(header, there, epoch, version);
      }
    }
    return new UnfitRegistryException(refusal, null, null, header.state() == RegistryState.MOVED);
  }

  /** The header of a registry that this program founds. */
  RegistryHeader founding() {
    return RegistryHeader.founding(newestLevel);
  }

  /** Verifies the records against the header's count and digest, and the program's migrations. */
  void checkContent(RegistryHeader header, Records records) throws UnfitRegistryException {
    if (header.describes(records)) {
      migrations.requireFit(header, records);
      return;
    }
    throw new UnfitRegistryException(
        DamageAdvice.salvage(
            "its header counts "
                + header.records()
                + " records with digest "
                + header.digest()
                + ", and the storage holds "
                + records.size()
                + " with digest "
                + records.digest()
                + "; "
                + explain(header, records)),
        null);
  }

  /** Explains a mismatch with the header, naming the record if a single one causes it. */
  public static String explain(RegistryHeader header, Records records) {
    long surplus = records.size() - header.records();
    Optional<RecordKey> suspect = records.suspect(header.digest(), header.locator());
    if (suspect.isPresent() && surplus == 0) {
      return "the record " + suspect.get() + " was changed outside the registrar";
    }
    if (suspect.isPresent() && surplus == 1) {
      return "the record " + suspect.get() + " was restored or added outside the registrar";
    }
    return (surplus == -1 ? "a record was" : "records were")
        + " lost or changed outside the registrar";
  }
}
