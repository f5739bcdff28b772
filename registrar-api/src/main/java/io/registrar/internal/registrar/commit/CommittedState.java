package io.registrar.internal.registrar.commit;

import io.registrar.Ages;
import io.registrar.RegistrarOptions;
import io.registrar.internal.registrar.audit.AuditRing;
import io.registrar.internal.registrar.edit.MoveCommit;
import io.registrar.internal.registrar.edit.RegisteredTypes;
import io.registrar.internal.registrar.edit.Tokens;
import io.registrar.internal.registrar.header.RegistryHeader;
import io.registrar.internal.registrar.recovery.Recovered;
import io.registrar.record.MesosKinds.SizeRule;
import io.registrar.record.Registry;
import io.registrar.spi.Batch;
import io.registrar.spi.BatchSize;
import io.registrar.spi.Header;
import io.registrar.spi.Limits;
import io.registrar.spi.Storage;

/**
 * The records, history and header after the latest commit, and how a batch changes them. Does no
 * I/O. Changed by the writer only; {@link #headerFor} and {@link #level} are for any thread.
 */
final class CommittedState {
  private final Limits limits;
  private final BatchSize preferredSize;
  private final Header unknownHeaderFields;
  private final long tokenOffset;
  private final SizeRule sizeRule;
  private final RegisteredTypes types;
  private volatile RegistryHeader header;
  private Registry registry;
  private AuditRing ring;

  CommittedState(
      Recovered recovered,
      Storage storage,
      RegistrarOptions options,
      Ages ages,
      SizeRule sizeRule) {
    this.sizeRule = sizeRule;
    types = new RegisteredTypes(options.types(), options.migrations());
    limits = storage.limits();
    preferredSize = storage.usualBatch();
    unknownHeaderFields = recovered.unknownFields();
    header = recovered.header();
    tokenOffset = header.tokenOffset();
    registry = recovered.registry();
    ring = AuditRing.of(registry.records(), options.auditLimits(), options.decisionsKept(), ages);
  }

  long version() {
    return registry.version();
  }

  /** The registry's feature level. */
  int level() {
    return header.level();
  }

  /** The header that describes the given state. */
  Header headerFor(Registry now) {
    return header.describing(now.records()).write(unknownHeaderFields);
  }

  /** An empty batch on top of this state. */
  PendingBatch newBatch() {
    Tokens tokens = new Tokens(registry.version() + tokenOffset, 0);
    return new PendingBatch(
        registry.records(), types, ring, tokens, limits, preferredSize, sizeRule);
  }

  /** What the storage has to write for a batch. */
  Batch toCommit(PendingBatch batch) {
    RegistryHeader next = header.raisedTo(batch.level()).describing(batch.records());
    MoveCommit move = batch.moveCommit();
    if (move != null) {
      next = next.movedTo(move.successor(), move.note());
    }
    return batch.build(next.write(unknownHeaderFields));
  }

  /** Moves on to the state after a batch that is durable, and returns it. */
  Registry advance(PendingBatch batch, long version) {
    registry = new Registry(version, registry.epoch(), batch.records());
    ring = batch.ring();
    header = header.raisedTo(batch.level());
    return registry;
  }
}
