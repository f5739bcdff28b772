package io.registrar.tck;

import io.registrar.spi.Batch;
import io.registrar.spi.Capability;
import io.registrar.spi.Storage;
import io.registrar.spi.StorageException;
import io.registrar.spi.StorageSession;
import org.jspecify.annotations.Nullable;

/** A storage with a session, which is open or closed. */
final class Neighbour {
  private final RegistryUnderTest underTest;
  final StorageTarget target;
  private final String name;
  private @Nullable Storage storage;
  private @Nullable StorageSession session;
  private RegistryContents expected = RegistryContents.EMPTY;

  Neighbour(RegistryUnderTest underTest, StorageTarget target, String name) {
    this.underTest = underTest;
    this.target = target;
    this.name = name;
  }

  void open() throws StorageException {
    Storage opened = underTest.open(target);
    storage = opened;
    session = RegistryUnderTest.lead(opened);
    expected = declares(Capability.DURABLE) ? expected : RegistryContents.EMPTY;
  }

  boolean declares(Capability capability) {
    return storage != null && storage.capabilities().contains(capability);
  }

  void use() throws StorageException {
    if (storage != null && session != null) {
      Batch batch = Samples.put("a", "after " + expected.version());
      expected = expected.afterCommitting(session, batch);
      RegistryUnderTest.read(storage).mustBe(expected, "after its own commit");
    }
  }

  void close() {
    if (storage != null) {
      storage.close();
      storage = null;
    }
  }

  @Override
  public String toString() {
    return name;
  }
}
