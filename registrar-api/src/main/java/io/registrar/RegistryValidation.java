package io.registrar;

import io.registrar.record.Records;
import io.registrar.spi.Capability;
import io.registrar.spi.HeadLookup;
import io.registrar.spi.Header;
import io.registrar.spi.RecordKey;
import io.registrar.spi.Snapshot;
import io.registrar.spi.Storage;
import java.io.IOException;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Checks that this program may lead a registry: it must be the one that this machine has seen
 * before, complete, active, and at a supported feature level (rules 7.1 and 7.2 of the storage
 * contract).
 */
final class RegistryValidation {
  private final @Nullable Witness witness;
  private final Witness.@Nullable Sighting seen;
  private final int newestLevel;

  private RegistryValidation(
      @Nullable Witness witness, Witness.@Nullable Sighting seen, int newestLevel) {
    this.witness = witness;
    this.seen = seen;
    this.newestLevel = newestLevel;
  }

  static RegistryValidation of(Storage storage, RegistrarOptions options) throws RecoveryException {
    if (options.witness().isEmpty() || !storage.capabilities().contains(Capability.DURABLE)) {
      return new RegistryValidation(null, null, options.newestLevel());
    }
    Witness witness = options.witness().get();
    Optional<Witness.Sighting> seen = witness.lastInAnyBackend();
    seen.filter(witness::isSameBackend).ifPresent(last -> storage.recall(last.remembered()));
    return new RegistryValidation(witness, seen.orElse(null), options.newestLevel());
  }

  /**
   * Validates a registry's header.
   *
   * @return its header, or empty if the registry has never been written and may be created
   */
  Optional<RegistryHeader> check(Snapshot snapshot) throws RecoveryException {
    return check(snapshot.header(), snapshot.epoch(), snapshot.version());
  }

  Optional<RegistryHeader> check(HeadLookup.Head head) throws RecoveryException {
    return check(head.header(), head.epoch(), head.version());
  }

  /** Validates a header that was obtained without a snapshot. */
  Optional<RegistryHeader> check(Header head, long epoch, long version) throws RecoveryException {
    if (version == 0 && head.isEmpty()) {
      requireSameBackend();
      if (seen != null) {
        throw new RecoveryException(
            "the registry storage is empty, but this machine has seen registry "
                + seen.registry()
                + " in it at version "
                + seen.version()
                + "; restore the storage, or, to start with an empty registry, move aside "
                + file(),
            null);
      }
      return Optional.empty();
    }
    RegistryHeader header = readHeader(head);
    checkProgram(header);
    checkWitness(header, epoch, version);
    return Optional.of(header);
  }

  /**
   * Rejects a backend other than the witness's. Only a successor of the witnessed registry is
   * exempt.
   */
  private void requireSameBackend() throws RecoveryException {
    if (witness != null && seen != null && !witness.isSameBackend(seen)) {
      throw witness.backendMismatch(seen);
    }
  }

  private static RegistryHeader readHeader(Header head) throws RecoveryException {
    try {
      return RegistryHeader.read(head);
    } catch (IllegalArgumentException e) {
      throw new RecoveryException(
          "the storage holds something, but not a registry of this program: its header cannot be read ("
              + e.getMessage()
              + "); use another registry name or location",
          e);
    }
  }

  private void checkProgram(RegistryHeader header) throws RecoveryException {
    if (header.format() != RegistryHeader.FORMAT) {
      throw new RecoveryException(
          "the registry is of format "
              + header.format()
              + ", and this program reads format "
              + RegistryHeader.FORMAT
              + "; use the program that wrote it",
          null);
    }
    if (header.level() > newestLevel) {
      throw new RecoveryException(
          "the registry is at feature level "
              + header.level()
              + ", and this program knows levels up to "
              + newestLevel
              + "; start a newer program",
          null);
    }
    if (header.state() != RegistryState.ACTIVE) {
      String refusal =
          "the registry is not active but "
              + header.state()
              + (header.note() == null || header.note().isEmpty() ? "" : " (" + header.note() + ")")
              + ": it must not be led"
              + recordMove(header);
      throw new RecoveryException(
          refusal,
          header.state() == RegistryState.MOVED ? new RegistryMovedException(refusal) : null);
    }
  }

  /** Updates the witness so that this machine accepts only the moved registry in the target. */
  private String recordMove(RegistryHeader header) throws RecoveryException {
    RegistrySuccessor there = header.successor();
    if (there == null) {
      return "";
    }
    String advice = "; start this master with those flags";
    if (witness == null || seen == null || !seen.registry().equals(header.registry())) {
      return advice;
    }
    try {
      witness.write(Witness.Sighting.of(there));
      return advice + ": " + file() + " now points to the new location";
    } catch (IOException e) {
      throw new RecoveryException(
          "the registry has moved "
              + header.note()
              + ", and "
              + file()
              + " cannot be updated: "
              + e.getMessage(),
          e);
    }
  }

  private void checkWitness(RegistryHeader header, long epoch, long version)
      throws RecoveryException {
    if (seen == null) {
      return;
    }
    RegistryOrigin origin = header.origin();
    if (origin != null
        && origin.role() != RegistryOrigin.Role.COPY
        && origin.registry().equals(seen.registry())) {
      checkSuccessor(header, origin, seen);
      return;
    }
    requireSameBackend();
    if (!seen.registry().equals(header.registry())) {
      throw new RecoveryException(
          "the storage holds registry "
              + header.registry()
              + ", but this machine has seen registry "
              + seen.registry()
              + "; point it to the right storage, or, to accept this one, move aside "
              + file(),
          null);
    }
    if (version < seen.version() || epoch < seen.epoch()) {
      throw new RecoveryException(
          "the storage has been rolled back: it is at version "
              + version
              + ", epoch "
              + epoch
              + ", but this machine has seen version "
              + seen.version()
              + ", epoch "
              + seen.epoch()
              + "; restore the newer storage, or, to accept the loss of later commits, move"
              + " aside "
              + file(),
          null);
    }
  }

  /** Rejects a replacement registry that lacks commits that this machine has seen. */
  private void checkSuccessor(RegistryHeader header, RegistryOrigin origin, Witness.Sighting last)
      throws RecoveryException {
    if (last.version() > origin.version() || last.epoch() > origin.epoch()) {
      throw new RecoveryException(
          "the storage holds registry "
              + header.registry()
              + ", which replaces registry "
              + last.registry()
              + " as it was at version "
              + origin.version()
              + ", epoch "
              + origin.epoch()
              + ", but this machine has seen version "
              + last.version()
              + ", epoch "
              + last.epoch()
              + ": the commits acknowledged in between would be lost; restore a later snapshot,"
              + " or, to accept the loss, move aside "
              + file(),
          null);
    }
  }

  /** Verifies the records against the header's count and digest. */
  void checkContent(RegistryHeader header, Records records) throws RecoveryException {
    if (header.describes(records)) {
      return;
    }
    throw new RecoveryException(
        "the registry is damaged: its header counts "
            + header.records()
            + " records with digest "
            + header.digest()
            + ", and the storage holds "
            + records.size()
            + " with digest "
            + records.digest()
            + "; "
            + explain(header, records)
            + ": restore the original records",
        null);
  }

  /** Explains a mismatch with the header, naming the record if a single one causes it. */
  static String explain(RegistryHeader header, Records records) {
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

  private String file() {
    return witness == null ? "the witness" : witness.file().toString();
  }
}
