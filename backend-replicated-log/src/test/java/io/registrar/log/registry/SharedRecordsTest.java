package io.registrar.log.registry;

import static org.assertj.core.api.Assertions.assertThat;

import io.registrar.Principal;
import io.registrar.Registrar;
import io.registrar.RegistrarObserver;
import io.registrar.RegistrarOptions;
import io.registrar.internal.elector.follow.FeedFollower;
import io.registrar.internal.elector.follow.LocalCopy;
import io.registrar.internal.elector.standing.Standing;
import io.registrar.internal.elector.standing.StandingCell;
import io.registrar.internal.registrar.calls.ForeignCalls;
import io.registrar.record.Codec;
import io.registrar.record.MasterInfo;
import io.registrar.record.RecordType;
import io.registrar.record.Registry;
import io.registrar.spi.Batch;
import io.registrar.spi.ChangeEvent;
import io.registrar.spi.ChangeFeed;
import io.registrar.spi.Floor;
import io.registrar.spi.Header;
import io.registrar.spi.RecordKey;
import io.registrar.spi.SharedArrays;
import io.registrar.spi.Snapshot;
import io.registrar.spi.Storage;
import io.registrar.spi.StorageException;
import io.registrar.spi.StorageSession;
import io.registrar.spi.StoredRecord;
import io.registrar.tck.StorageTarget;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Nobody else can reach the array of a record that a registrar has from the log. */
class SharedRecordsTest {
  private static final Duration CALL = Duration.ofSeconds(30);

  @TempDir private Path directory;

  private final RecordType<String> type =
      RecordType.of("note", new ScribblingCodec(), text -> text);
  private final RecordKey key = type.key("one");
  private final RegistrarOptions options =
      RegistrarOptions.leading(new MasterInfo("m", "localhost", "", ""))
          .types(List.of(type))
          .build();

  @Test
  void aRecordIsKeptWhateverItsCodecDoesToArrays() throws Exception {
    try (Storage storage = open();
        Registrar registrar = Registrar.recover(storage, options);
        FeedFollower standby = follow(storage, options)) {
      assertThat(standby.awaitCopy(CALL)).isTrue();
      for (String text : List.of("one", "two")) {
        registrar
            .applyAndWait(
                edit -> {
                  edit.put(type, text);
                  return text;
                },
                Principal.MASTER)
            .result();
      }
      assertKept(storage, registrar.registry());
      assertKept(storage, standby.read());
    }
    try (Storage storage = open();
        Registrar registrar = Registrar.recover(storage, options)) {
      assertKept(storage, registrar.registry());
    }
  }

  @Test
  void anOrdinaryFeedReturnsCopies() throws Exception {
    try (Storage storage = open();
        StorageSession session = storage.acquire("m", Floor.NONE, CALL);
        ChangeFeed feed = storage.changes(0)) {
      session.commit(batch((byte) 1), CALL);
      ((ChangeEvent.Committed) feed.next(CALL)).batch().puts().get(0).value()[0] = 2;
      assertThat(held(storage)).containsExactly(1);
    }
  }

  private Batch batch(byte... value) {
    return Batch.of(Header.EMPTY).put(key, value).build();
  }

  private void assertKept(Storage storage, Registry registry) throws StorageException {
    assertThat(held(storage))
        .isEqualTo(registry.records().shared(key).orElseThrow().value())
        .asString(StandardCharsets.UTF_8)
        .isEqualTo("one");
  }

  private byte[] held(Storage storage) throws StorageException {
    try (Snapshot snapshot = storage.read(CALL)) {
      StoredRecord next;
      do {
        next = SharedArrays.next(snapshot).orElseThrow();
      } while (!next.key().equals(key));
      return next.value();
    }
  }

  private static FeedFollower follow(Storage storage, RegistrarOptions options) {
    StandingCell standing = new StandingCell(new Standing.Rules(Duration.ZERO, false));
    var setup = new LocalCopy(standing).setup(options, RegistrarObserver.NONE, new ForeignCalls());
    return new FeedFollower(storage, setup, standing);
  }

  private Storage open() throws StorageException {
    return StorageTarget.of(ReplicatedLogStorageProvider.class, directory).open();
  }

  /** Reuses its buffer, and wipes what it has decoded. */
  private static final class ScribblingCodec implements Codec<String> {
    private final ByteBuffer buffer = ByteBuffer.allocate(3);

    @Override
    public String decode(byte[] bytes) {
      String text = new String(bytes, StandardCharsets.UTF_8);
      Arrays.fill(bytes, (byte) 0);
      return text;
    }

    @Override
    public byte[] encode(String value, byte[] previous) {
      return buffer.put(0, value.getBytes(StandardCharsets.UTF_8)).array();
    }
  }
}
