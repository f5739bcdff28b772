package io.registrar;

import io.registrar.internal.registrar.header.RegistryHeader;
import io.registrar.internal.registrar.header.StoredRegistry;
import io.registrar.record.MasterInfo;
import io.registrar.record.Migration;
import io.registrar.record.RecordType;
import io.registrar.record.Records;
import io.registrar.spi.Snapshot;
import io.registrar.spi.Storage;
import io.registrar.spi.StorageException;
import java.time.Duration;
import java.util.List;

/** Two versions of a service, for the tests of a takeover that converts. */
final class Accounts {
  static final Duration LONG = Duration.ofMinutes(1);

  record Euros(String id, long euros, String note) {}

  record Cents(String id, long cents, String note) {}

  static final RecordType<Euros> EUROS = RecordType.json("account", Euros.class, Euros::id);
  static final RecordType<Cents> CENTS = RecordType.json("account", Cents.class, Cents::id);

  /** It cannot convert {@link #TOO_RICH}. */
  static final Migration TO_CENTS =
      Migration.of(1, "cents")
          .convert(
              EUROS, CENTS, it -> new Cents(it.id, Math.multiplyExact(it.euros, 100), it.note));

  static final Euros TOO_RICH = new Euros("bob", Long.MAX_VALUE, "");

  private Accounts() {}

  static RegistrarOptions.Builder old() {
    return RegistrarOptions.leading(new MasterInfo("old", "", "", "")).types(List.of(EUROS));
  }

  static RegistrarOptions.Builder next(Migration... migrations) {
    return RegistrarOptions.leading(new MasterInfo("next", "", "", ""))
        .types(List.of(CENTS))
        .migrations(List.of(migrations));
  }

  static void put(Registrar leader, Euros account) throws Exception {
    leader
        .applyAndWait(
            edit -> {
              edit.put(EUROS, account);
              return true;
            })
        .result();
  }

  static void store(Storage storage, List<Euros> accounts) throws Exception {
    try (Registrar old = Registrar.recover(storage, old().build())) {
      for (Euros account : accounts) {
        put(old, account);
      }
    }
  }

  static Records stored(Storage storage) throws StorageException {
    try (Snapshot snapshot = storage.read(LONG)) {
      return StoredRegistry.records(snapshot);
    }
  }

  static RegistryHeader header(Storage storage) throws StorageException {
    return RegistryHeader.of(StoredRegistry.head(storage, LONG).header());
  }
}
