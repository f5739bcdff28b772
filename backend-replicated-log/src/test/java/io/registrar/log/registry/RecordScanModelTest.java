package io.registrar.log.registry;

import static org.assertj.core.api.Assertions.assertThat;

import io.registrar.log.internal.port.StateMachine;
import io.registrar.log.paxos.Bytes;
import io.registrar.spi.Header;
import io.registrar.spi.RecordKey;
import io.registrar.spi.StoredRecord;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Scans agree with a plain map, whatever commits, snapshots and takeovers surround them. */
class RecordScanModelTest {
  private record Reader(RecordScan scan, Set<StoredRecord> left) {}

  private final RegistryStateMachine machine = new RegistryStateMachine();
  private final OpenScans scans = new OpenScans(machine);
  private final TreeMap<Long, Bytes> log = new TreeMap<>();
  private final Map<RecordKey, StoredRecord> model = new HashMap<>();
  private final List<Reader> readers = new ArrayList<>();
  private long next = 1;
  private @Nullable CurrentPuts snapshot;
  private long begin;
  private int chunks;

  static IntStream seeds() {
    return IntStream.range(0, 20);
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void aScanHasTheRecordsOfItsMoment(int seed) throws Exception {
    Random random = new Random(seed);
    takeOver();
    for (int step = 0; step < 1_000; step++) {
      int dice = random.nextInt(100);
      if (dice < 40) {
        commit(random, 5 + 15 * seed);
      } else if (dice < 70) {
        goOnWithTheSnapshot(random);
      } else if (dice < 72) {
        takeOver();
      } else if (dice < 75) {
        next++; // an entry without effect
      } else if (dice < 78) {
        beginToRead();
      } else if (!readers.isEmpty()) {
        readOne(readers.get(random.nextInt(readers.size())));
      }
      scans.loadOverdue();
    }
    beginToRead();
    for (Reader reader : readers) {
      while (!reader.left().isEmpty()) {
        readOne(reader);
      }
      assertThat(reader.scan().next()).isEmpty();
    }
    assertThat(machine.snapshots()).isGreaterThan(2);
  }

  private void takeOver() {
    machine.apply(new StateMachine.EpochBegun(machine.epoch() + 1));
    next++;
    snapshot = null;
  }

  private void commit(Random random, int ids) {
    Set<RecordKey> named = new HashSet<>();
    List<StoredRecord> puts = new ArrayList<>();
    List<RecordKey> deletes = new ArrayList<>();
    for (int left = random.nextInt(8); left > 0; left--) {
      // "a" with "b1" and "ab" with "1" differ only in their lengths.
      String id = List.of("", "b", "é").get(random.nextInt(3)) + random.nextInt(ids);
      RecordKey key = new RecordKey(random.nextBoolean() ? "a" : "ab", id);
      if (!named.add(key)) {
        continue;
      }
      if (random.nextInt(3) == 0) {
        deletes.add(key);
        model.remove(key);
      } else {
        byte[] value = new byte[random.nextInt(300) == 0 ? 200_000 : random.nextInt(20)];
        random.nextBytes(value);
        StoredRecord put = new StoredRecord(key, value);
        puts.add(put);
        model.put(key, put);
      }
    }
    Bytes payload = PayloadCodec.encode(new EntryPayload(Header.EMPTY, puts, deletes));
    log.put(next, payload);
    machine.apply(
        new StateMachine.Appended(next++, machine.epoch(), machine.version() + 1, payload));
  }

  private void goOnWithTheSnapshot(Random random) throws IOException {
    if (snapshot == null) {
      snapshot = new CurrentPuts(machine.state(), new ListedEntries(log));
      begin = next;
      chunks = 0;
    } else if (chunks > 0 && snapshot.isOver()) {
      machine.apply(new StateMachine.Truncated(begin));
      next++;
      log.headMap(begin).clear();
      snapshot = null;
    } else {
      Bytes chunk = snapshot.nextChunk(1 + random.nextInt(20_000));
      log.put(next, chunk);
      machine.apply(new StateMachine.Chunked(next++, chunks++, chunk));
    }
  }

  private void beginToRead() {
    RecordScan scan = scans.begin(machine.state(), new ListedEntries(new HashMap<>(log)));
    readers.add(new Reader(scan, new HashSet<>(model.values())));
  }

  private static void readOne(Reader reader) throws Exception {
    assertThat(reader.scan().isOver()).isEqualTo(reader.left().isEmpty());
    reader.scan().next().ifPresent(found -> assertThat(reader.left().remove(found)).isTrue());
  }
}
