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

/** The storage that the flags name, refused where the other flags do not fit it. */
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
    return flags.storage().mayHoldRegistry(flags.settings());
  }

  @Override
  public Storage open() throws StorageException {
    Storage storage = flags.storage().open(flags.settings(), flags.fetchTimeout());
    boolean fit = false;
    try {
      requireFit(storage.capabilities());
      fit = true;
    } finally {
      if (!fit) {
        storage.close();
      }
    }
    gauges.observe(storage);
    storageInfo.observe(storage);
    return storage;
  }

  private void requireFit(Set<Capability> capabilities) {
    String name = flags.storage().name();
    if (!capabilities.contains(Capability.DURABLE)) {
      LOG.warn("--registry={} is not durable: this master forgets all agents when it stops", name);
    } else if (flags.workDirectory() instanceof WorkDirectory.Temporary) {
      throw new UnfitStorageException(
          "--work_dir=PATH is needed: it is where this master keeps the files that outlive it, with"
              + " --registry="
              + name);
    }
    if (capabilities.contains(Capability.ELECTION) && !flags.election().canBeFound(flags.ip())) {
      throw new UnfitStorageException(
          "--advertise_ip=ADDRESS is needed with --ip="
              + flags.ip().getHostAddress()
              + ": the masters of --registry="
              + name
              + " elect one of them, and tell everybody where it is");
    }
  }
}
