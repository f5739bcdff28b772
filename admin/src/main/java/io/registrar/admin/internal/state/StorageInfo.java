package io.registrar.admin.internal.state;

import io.registrar.Registrar;
import io.registrar.RegistryHead;
import io.registrar.internal.elector.storage.Placement;
import io.registrar.internal.elector.view.ElectorView;
import io.registrar.internal.tools.inspect.LostDisks;
import io.registrar.spi.HeadLookup;
import io.registrar.spi.Header;
import io.registrar.spi.MembershipAdmin;
import io.registrar.spi.RegistryName;
import io.registrar.spi.Snapshot;
import io.registrar.spi.Storage;
import io.registrar.spi.StorageException;
import io.registrar.spi.StoredRecord;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The storage that keeps the registry now, which differs from the first after a move. */
public record StorageInfo(ServedRegistry served) {
  private static final Logger LOG = LoggerFactory.getLogger(StorageInfo.class);
  private static final Duration HEAD_TIMEOUT = Duration.ofSeconds(1);

  /** The storage's name; empty before startup. */
  public String name() {
    return placement().map(Placement::storageName).orElse("");
  }

  public RegistryName registry() {
    return placement()
        .flatMap(Placement::location)
        .map(known -> known.settings().registry())
        .orElse(RegistryName.DEFAULT);
  }

  public Optional<Path> workDirectory() {
    return placement().flatMap(Placement::workDirectory);
  }

  /** The membership API; empty if the storage has none, or is not open yet. */
  public Optional<MembershipAdmin> members() {
    return storage().flatMap(Storage::membershipAdmin);
  }

  /** What an operator must do, if the storage's members have lost too many disks to elect. */
  public Optional<String> lostDisks() {
    return storage().filter(open -> open.membershipAdmin().isPresent()).stream()
        .flatMap(open -> open.warnings().stream())
        .filter(LostDisks::isWarning)
        .findFirst();
  }

  /** The storage; empty if it is not open yet. */
  public Optional<Storage> storage() {
    return served.elector().flatMap(ElectorView::lastStorage);
  }

  /** Empty while the storage is empty or out of reach. */
  public Optional<String> registryId() {
    Optional<Registrar> leads = served.registrar();
    Optional<Storage> storage = storage();
    if (leads.isEmpty() && storage.isEmpty()) {
      return Optional.empty();
    }
    try (Snapshot head = leads.isPresent() ? leads.get().snapshot() : head(storage.get())) {
      return Optional.of(RegistryHead.of(head).registry());
    } catch (StorageException e) {
      LOG.debug("cannot determine the registry's id", e);
      return Optional.empty();
    }
  }

  private static Snapshot head(Storage storage) throws StorageException {
    return storage.headLookup().isPresent()
        ? new WithoutRecords(storage.headLookup().orElseThrow().readHead(HEAD_TIMEOUT))
        : storage.read(HEAD_TIMEOUT);
  }

  private record WithoutRecords(long version, long epoch, Header header) implements Snapshot {
    WithoutRecords(HeadLookup.Head head) {
      this(head.version(), head.epoch(), head.header());
    }

    @Override
    public Optional<StoredRecord> next() {
      return Optional.empty();
    }

    @Override
    public void close() {}
  }

  private Optional<Placement> placement() {
    return served.elector().map(ElectorView::placement);
  }
}
