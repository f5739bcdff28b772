package io.registrar.example.master;

import io.registrar.example.master.flag.MasterFlags;
import io.registrar.example.master.flag.WorkDirectory;
import io.registrar.example.master.metric.MasterGauges;
import io.registrar.leader.StorageSource;
import io.registrar.spi.Capability;
import io.registrar.spi.Storage;
import io.registrar.spi.StorageException;
import jakarta.inject.Inject;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Opens the master's storage, and refuses one that conflicts with the other flags. */
final class MasterStorage implements StorageSource {
  private static final Logger LOG = LoggerFactory.getLogger(MasterStorage.class);

  private final MasterFlags flags;
  private final MasterGauges gauges;
  private final StorageInfo storageInfo;

  @Inject
  MasterStorage(MasterFlags flags, MasterGauges gauges, StorageInfo storageInfo) {
    this.flags = flags;
    this.gauges = gauges;
    this.storageInfo = storageInfo;
  }

  @Override
  public boolean mayHoldRegistry() {
    StorageLocation location = storageInfo.location();
    return location.provider().mayHoldRegistry(location.settings());
  }

  @Override
  public Storage open() throws StorageException {
    Storage storage = open(storageInfo.location());
    observe(storage);
    return storage;
  }

  /** Opens a storage without showing it in the status or the metrics. */
  Storage open(StorageLocation location) throws StorageException {
    Storage storage = location.provider().open(location.settings(), flags.fetchTimeout());
    boolean fit = false;
    try {
      requireFit(location.provider().name(), storage.capabilities());
      fit = true;
    } finally {
      if (!fit) {
        storage.close();
      }
    }
    return storage;
  }

  /** Makes the open target of a move this master's storage. */
  void switchTo(StorageLocation location, Storage storage) {
    storageInfo.movedTo(location);
    observe(storage);
  }

  String name() {
    return storageInfo.location().provider().name();
  }

  private void observe(Storage storage) {
    gauges.observe(storage);
    storageInfo.observe(storage);
  }

  private void requireFit(String name, Set<Capability> capabilities) {
    if (!capabilities.contains(Capability.DURABLE)) {
      LOG.warn("--registry={} is not durable: this master forgets all agents when it stops", name);
    } else if (flags.workDirectory() instanceof WorkDirectory.Temporary) {
      throw new UnfitStorageException(
          "--work_dir=PATH is needed: this master needs a persistent directory with --registry="
              + name);
    }
    if (capabilities.contains(Capability.ELECTION) && !flags.election().canBeFound(flags.ip())) {
      throw new UnfitStorageException(
          "--hostname=NAME or --advertise_ip=ADDRESS is needed with --ip="
              + flags.ip().getHostAddress()
              + ": the masters of --registry="
              + name
              + " elect a leader, whose address must be reachable");
    }
  }
}
