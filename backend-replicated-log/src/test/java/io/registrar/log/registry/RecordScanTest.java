package io.registrar.log.registry;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.registrar.log.internal.port.StateMachine;
import io.registrar.log.paxos.Bytes;
import io.registrar.spi.ClosedException;
import io.registrar.spi.Header;
import io.registrar.spi.RecordKey;
import io.registrar.spi.StoredRecord;
import io.registrar.spi.UnavailableException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** What a scan reads and holds, and what a member keeps for it. */
class RecordScanTest {
  private final RegistryStateMachine machine = new RegistryStateMachine();
  private final Map<Long, Bytes> log = new HashMap<>();
  private final ListedEntries entries = new ListedEntries(log);

  @Test
  void itReadsNoMoreThanItsReaderTakes() throws Exception {
    commit(3, Place.FULL_BYTES);
    RecordScan scan = entries.scan(machine.state());
    assertThat(entries.reads).isZero();
    assertThat(scan.next().orElseThrow().key().id()).isEqualTo("r3");
    assertThat(entries.reads).isOne();

    scan.close();
    assertThat(entries.closed).isTrue();
    assertThat(scan.isOver()).isTrue();
    assertThatThrownBy(scan::next).isInstanceOf(ClosedException.class);
  }

  @Test
  void itLetsTheEntriesGoAtItsEnd() throws Exception {
    commit(3, 1);
    assertThat(ListedEntries.rest(entries.scan(machine.state()))).hasSize(3);
    assertThat(entries.closed).isTrue();
  }

  @Test
  void aFailureIsNeverFollowedByTheEnd() {
    commit(3, Place.FULL_BYTES);
    log.remove(2L);
    RecordScan scan = entries.scan(machine.state());
    scan.load();
    assertThat(entries.closed).isTrue();
    assertThatThrownBy(scan::next).isInstanceOf(UnavailableException.class);
    assertThatThrownBy(scan::isOver).hasMessageContaining("there is no entry at 2");
  }

  @Test
  void anEmptyStateHasAChunkForItsHeader() throws Exception {
    Header header = Header.of(new byte[] {1, 2, 3});
    assertThat(entries.scan(new AppliedState(1, 1, header, null)).nextChunk(1_000))
        .isEqualTo(PayloadCodec.encode(new EntryPayload(header, List.of(), List.of())));
  }

  @Test
  void aChunkEndsWithTheRecordThatReachesItsSize() throws Exception {
    commit(9, 1_000);
    RecordScan scan = entries.scan(machine.state());
    long counted = scan.next().orElseThrow().countedBytes();
    assertThat(PayloadCodec.decode(scan.nextChunk(2 * counted)).puts()).hasSize(2);
    assertThat(PayloadCodec.decode(scan.nextChunk(2 * counted + 1)).puts()).hasSize(3);
  }

  @Test
  void tinyBatchesShareAPlace() {
    commit(50_000, 1);
    int places = 0;
    for (Place at = machine.state().newest(); at != null; at = at.older) {
      places++;
    }
    assertThat(places).isEqualTo(2);
  }

  private void commit(int batches, int valueBytes) {
    for (long at = 1; at <= batches; at++) {
      StoredRecord put = new StoredRecord(new RecordKey("thing", "r" + at), new byte[valueBytes]);
      Bytes payload = PayloadCodec.encode(new EntryPayload(Header.EMPTY, List.of(put), List.of()));
      log.put(at, payload);
      machine.apply(new StateMachine.Appended(at, 1, at, payload));
    }
  }
}
