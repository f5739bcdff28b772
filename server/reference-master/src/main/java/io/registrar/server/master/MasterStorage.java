package io.registrar.server.master;

import io.registrar.internal.elector.storage.StorageLocation;
import io.registrar.leader.StorageSource;
import io.registrar.server.master.flag.MasterFlags;
import io.registrar.server.master.flag.WorkDirectory;
import io.registrar.spi.Capability;
import io.registrar.spi.Storage;
import io.registrar.spi.StorageException;
import jakarta.inject.Inject;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Opens the master's storage, and refuses one that conflicts with the other flags. */
final class MasterStorage implements StorageSource, StorageLocation.Source {
  private static final Logger LOG = LoggerFactory.getLogger(MasterStorage.class);

  private final MasterFlags flags;

  @Inject
  MasterStorage(MasterFlags flags) {
    this.flags = flags;
  }

  @Override
  public StorageLocation location() {
    return new StorageLocation(flags.storage(), flags.settings());
  }

  @Override
  public boolean mayHoldRegistry() {
    return flags.storage().mayHoldRegistry(flags.settings());
  }

  @Override
  public Storage open() throws StorageException {
    Storage storage = flags.storage().open(flags.settings(), flags.fetchTimeout());
    boolean fit = false;
    try {
      requireFit(flags.storage().name(), storage.capabilities());
      fit = true;
    } finally {
      if (!fit) {
        storage.close();
      }
    }
    return storage;
  }

  void requireFit(String name, Set<Capability> capabilities) {
    if (!capabilities.contains(Capability.DURABLE)) {
      LOG.warn("--registry={} is not durable: this master forgets all agents when it stops", name);
    } else if (flags.workDirectory() instanceof WorkDirectory.Temporary) {
      throw new UnfitStorageException(
          "--work_dir=PATH is needed: this master needs a persistent directory with --registry="
              + name);
    }
    if (capabilities.contains(Capability.ELECTION) && !flags.admin().listen().canBeFound()) {
      throw new UnfitStorageException(
          "--hostname=NAME or --advertise_ip=ADDRESS is needed with --ip="
              + flags.admin().listen().ip().getHostAddress()
              + ": the masters of --registry="
              + name
              + " elect a leader, whose address must be reachable");
    }
  }
}
