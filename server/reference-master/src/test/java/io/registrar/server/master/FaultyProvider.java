package io.registrar.server.master;

import io.registrar.memory.InMemoryStorageProvider;
import io.registrar.spi.Batch;
import io.registrar.spi.BatchSize;
import io.registrar.spi.Capability;
import io.registrar.spi.Floor;
import io.registrar.spi.Limits;
import io.registrar.spi.Storage;
import io.registrar.spi.StorageException;
import io.registrar.spi.StorageOption;
import io.registrar.spi.StorageProvider;
import io.registrar.spi.StorageSession;
import io.registrar.spi.StorageSettings;
import io.registrar.testing.ForwardingSession;
import io.registrar.testing.ForwardingStorage;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;

/** {@code --registry=faulty}: memory that claims to be durable, and whose writes can be spoilt. */
final class FaultyProvider implements StorageProvider {
  /** Happens before each write. */
  @FunctionalInterface
  interface Fault {
    void inject() throws StorageException;
  }

  static final Fault NONE = () -> {};

  /** The least that a storage may offer. */
  private static final Limits LIMITS = new Limits(256 << 10, 512 << 10, 4_000);

  private final StorageProvider memory = new InMemoryStorageProvider();
  private final AtomicReference<Fault> fault = new AtomicReference<>(NONE);
  private final AtomicReference<Fault> confirming = new AtomicReference<>(NONE);

  /** From now on this happens before each confirmation of the lead. */
  void injectInConfirmations(Fault next) {
    confirming.set(next);
  }

  /** From now on this happens before each commit, and each change of format. */
  void inject(Fault next) {
    fault.set(next);
  }

  @Override
  public String name() {
    return "faulty";
  }

  @Override
  public String description() {
    return "memory that fails when told to";
  }

  @Override
  public int contractVersion() {
    return 1;
  }

  @Override
  public List<StorageOption<?>> options() {
    return List.of(StorageOption.duration("faulty_delay", "Not used.").orElse("1secs"));
  }

  @Override
  public Storage open(StorageSettings settings, Duration timeout) throws StorageException {
    return new FaultyStorage(memory.open(settings, timeout));
  }

  private final class FaultyStorage extends ForwardingStorage {

    FaultyStorage(Storage inner) {
      super(inner);
    }

    @Override
    public Limits limits() {
      return LIMITS;
    }

    @Override
    public BatchSize usualBatch() {
      return BatchSize.largest(limits());
    }

    @Override
    public Set<Capability> capabilities() {
      return Set.of(Capability.DURABLE);
    }

    @Override
    public StorageSession acquire(String owner, Floor floor, Duration timeout)
        throws StorageException {
      return new FaultySession(super.acquire(owner, floor, timeout));
    }

    @Override
    public void upgrade(int level, Duration timeout) throws StorageException {
      fault.get().inject();
    }
  }

  private final class FaultySession extends ForwardingSession {

    FaultySession(StorageSession inner) {
      super(inner);
    }

    @Override
    public long commit(Batch batch, Duration timeout) throws StorageException {
      fault.get().inject();
      return super.commit(batch, timeout);
    }

    @Override
    public void confirm(Duration timeout) throws StorageException {
      confirming.get().inject();
      super.confirm(timeout);
    }

    /** A fault may wait, and react to an interrupt. */
    @Override
    public boolean ignoresInterrupts() {
      return false;
    }
  }
}
