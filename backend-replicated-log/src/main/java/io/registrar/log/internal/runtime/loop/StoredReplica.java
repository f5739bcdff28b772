package io.registrar.log.internal.runtime.loop;

import io.registrar.log.internal.consensus.Replica;
import io.registrar.log.internal.consensus.step.Damage;
import io.registrar.log.internal.storage.RecordStore;
import java.io.IOException;
import java.io.UncheckedIOException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Restores a replica from what its store holds at the start. */
final class StoredReplica {
  private static final Logger LOG = LoggerFactory.getLogger(ReplicaDriver.class);

  private StoredReplica() {}

  /** A store whose log is lost is set aside, and the replica then recovers from its peers. */
  static Replica restore(ReplicaSetup setup, ReplicaMetrics metrics) throws IOException {
    RecordStore store = setup.store();
    Damage damage = store.damage();
    if (damage.kind() == Damage.Kind.LOST) {
      metrics.damaged(Math.max(1, store.damagedRegions().size()));
      metrics.recovered();
      LOG.warn("the local log is damaged or lost; its remaining files are set aside");
      store.setAside();
      damage = Damage.lost(damage.ensemble().or(() -> setup.memory().ensemble()));
    } else if (!store.survived().iterator().hasNext()) {
      damage = setup.memory().damageIfEmpty();
    }
    try {
      return Replica.restore(setup.config(), store.survived(), damage, setup.entropy());
    } catch (UncheckedIOException e) {
      throw e.getCause(); // the records are read lazily
    }
  }
}
