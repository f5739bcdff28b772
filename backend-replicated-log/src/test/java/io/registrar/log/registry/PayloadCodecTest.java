package io.registrar.log.registry;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.registrar.log.paxos.Bytes;
import io.registrar.spi.Header;
import io.registrar.spi.RecordKey;
import io.registrar.spi.StoredRecord;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Test;

class PayloadCodecTest {
  private static final Header HEADER = Header.of(new byte[] {1, 2, 3});
  private final Random random = new Random(11);

  @Test
  void everyTruncationIsRefused() {
    Bytes whole = PayloadCodec.encode(payload(3));
    for (int length = 0; length < whole.size(); length++) {
      Bytes cut = whole.slice(0, length);
      assertThatThrownBy(() -> PayloadCodec.decode(cut))
          .isInstanceOf(IllegalArgumentException.class);
      assertThatThrownBy(() -> PayloadCodec.outline(cut))
          .isInstanceOf(IllegalArgumentException.class);
    }
  }

  @Test
  void changedBytesFailInOneWayOnly() {
    List<Throwable> failures = new ArrayList<>();
    for (int round = 0; round < 5_000; round++) {
      byte[] bytes = PayloadCodec.encode(payload(2)).toArray();
      bytes[random.nextInt(bytes.length)] = (byte) random.nextInt();
      Optional.ofNullable(catchThrowable(() -> PayloadCodec.decode(Bytes.of(bytes))))
          .ifPresent(failures::add);
    }
    assertThat(failures).isNotEmpty().hasOnlyElementsOfType(IllegalArgumentException.class);
  }

  private EntryPayload payload(int records) {
    List<StoredRecord> puts = new ArrayList<>();
    for (int i = 0; i < records; i++) {
      byte[] value = new byte[random.nextInt(40)];
      random.nextBytes(value);
      puts.add(
          new StoredRecord(new RecordKey("agent", "ü".repeat(random.nextInt(250)) + i), value));
    }
    return new EntryPayload(HEADER, puts, List.of(new RecordKey("agent", "gone")));
  }
}
