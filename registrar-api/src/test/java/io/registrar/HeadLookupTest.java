package io.registrar;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.registrar.internal.base.backend.NoRecord;
import io.registrar.memory.InMemoryStorage;
import io.registrar.record.MasterInfo;
import io.registrar.record.Records;
import io.registrar.record.Registry;
import io.registrar.spi.Batch;
import io.registrar.spi.Floor;
import io.registrar.spi.HeadLookup;
import io.registrar.spi.HeadLookup.Head;
import io.registrar.spi.Header;
import io.registrar.spi.Snapshot;
import io.registrar.spi.StorageException;
import io.registrar.spi.StorageSession;
import io.registrar.testing.ForwardingStorage;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/** A storage whose reads are expensive is read only when its records are needed. */
class HeadLookupTest {
  private static final Duration TIMEOUT = Duration.ofSeconds(10);

  private final CountsReads storage = new CountsReads();
  private final RegistrarOptions options =
      RegistrarOptions.leading(new MasterInfo("m", "h", "", "1")).build();

  @Test
  void aCopyIsReadAgainOnlyAfterACommit() throws Exception {
    RegistryReader reader = new RegistryReader(storage, options);
    try (Registrar first = Registrar.recover(storage, options)) {
      Registry copy = first.registry();
      assertThat(reader.readAfter(copy)).isSameAs(copy);
      assertThat(storage.reads).isZero();

      Registrar.recover(storage, options).close();
      assertThat(reader.readAfter(copy).version()).isEqualTo(copy.version() + 1);
      assertThat(storage.reads).isOne();
    }
  }

  @Test
  void aCopyOfOtherRecordsAtTheSameVersionIsNotServed() throws Exception {
    RegistrarOptions another = RegistrarOptions.leading(new MasterInfo("n", "h", "", "1")).build();
    try (Registrar here = Registrar.recover(storage, options);
        Registrar elsewhere = Registrar.recover(new InMemoryStorage(), another)) {
      assertThat(new RegistryReader(storage, options).readAfter(elsewhere.registry()).digest())
          .isEqualTo(here.registry().digest());
    }
  }

  @Test
  void aCopyWithRecordsIsNotServedForAnEmptyStorage() throws Exception {
    Registry copy = new Registry(0, 0, Records.EMPTY.with(MasterInfo.TYPE, options.master()));

    assertThat(new RegistryReader(storage, options).readAfter(copy).size()).isZero();
  }

  @Test
  void aForeignHeaderIsRefusedBeforeFencing() throws Exception {
    try (StorageSession session = storage.acquire("another program", Floor.NONE, TIMEOUT)) {
      session.snapshot().close();
      session.commit(Batch.of(Header.of(new byte[] {1})).delete(NoRecord.KEY).build(), TIMEOUT);
      assertThatThrownBy(() -> Registrar.recover(storage, options))
          .isInstanceOf(RecoveryException.class);
      assertThat(storage.readHead(TIMEOUT).epoch()).isEqualTo(session.epoch());
      assertThat(storage.reads).isZero();
    }
  }

  private static final class CountsReads extends ForwardingStorage implements HeadLookup {
    private int reads;

    CountsReads() {
      super(new InMemoryStorage());
    }

    @Override
    public Snapshot read(Duration timeout) throws StorageException {
      reads++;
      return super.read(timeout);
    }

    @Override
    public Head readHead(Duration timeout) throws StorageException {
      try (Snapshot snapshot = super.read(timeout)) {
        return new Head(snapshot.version(), snapshot.epoch(), snapshot.header());
      }
    }
  }
}
