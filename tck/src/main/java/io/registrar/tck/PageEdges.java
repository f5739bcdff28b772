package io.registrar.tck;

import io.registrar.spi.Batch;
import io.registrar.spi.Capability;
import io.registrar.spi.FencedException;
import io.registrar.spi.Floor;
import io.registrar.spi.Limits;
import io.registrar.spi.RecordKey;
import io.registrar.spi.Snapshot;
import io.registrar.spi.Storage;
import io.registrar.spi.StorageException;
import io.registrar.spi.StorageSession;
import io.registrar.spi.StoredRecord;
import io.registrar.spi.UnavailableException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * Tests pagination: puts edge cases at the boundaries of common page sizes, and reads them back.
 */
final class PageEdges {
  /** Neighbours that are prefixes, differ in case alone, or sort otherwise in UTF-16. */
  private static final List<String> ENDINGS =
      List.of("", " ", " /A", " /a", " /a\uff21", " /a\ud83d\ude00", "\u00e9");

  private static final int[] COUNTS = {
    100, 128, 256, 500, 512, 1_000, 1_001, 1_024, 3_000, 3_001, 4_001, 8_192, 8_193, 10_000, 10_001
  };
  private static final int[] BUDGETS_IN_64_KIB = {1, 2, 4, 8, 16, 24, 32, 64, 80, 128, 160, 256};

  private final RegistryUnderTest underTest;
  private Storage storage;
  private StorageSession session;
  private RegistryContents expected = RegistryContents.EMPTY;
  private Batch.Builder batch = Batch.of(Samples.HEADER);
  private long batchBytes;

  PageEdges(RegistryUnderTest underTest) throws StorageException {
    this.underTest = underTest;
    storage = underTest.open();
    session = RegistryUnderTest.lead(storage);
  }

  /**
   * Tests pages limited by record count, including pages that end at the last record of the
   * registry or of a kind. The following kind has a lower id.
   */
  void byCount() throws StorageException {
    put("n", "0", Samples.text("last"));
    for (int n = 0; n < 10_000; n++) {
      put("m", "5" + id(n), Samples.text("value " + n));
      if (Arrays.binarySearch(COUNTS, n + 2) >= 0) {
        check();
      }
    }
    // Joined to their ids by a separator, these kinds sort in another order than by themselves.
    List<String> kinds = List.of("a", "a-a", "a0", "a_", "m-", "m0", "z");
    for (int n = 0; n < 1_999; n++) {
      put(kinds.get(n / 286), (n % 14 < 7 ? "1" : "9".repeat(300)) + id(n), Samples.text("" + n));
    }
    checkAroundDeleting(10_000);
  }

  /**
   * Values grow to 90 KiB; some are cut to fill a first page exactly, however bytes are counted.
   */
  void byBytes() throws StorageException {
    long values = 0;
    for (int n = 0; values < 17 << 20; n++) {
      long size = 4_096 + 250L * n;
      // Try each per-record overhead: none, the id, the whole key, or what a batch counts.
      for (int beside : new int[] {0, 2, 7, 71}) {
        for (int budget : BUDGETS_IN_64_KIB) {
          for (long unit : new long[] {65_536, budget < 16 ? 64_000 : 62_500}) {
            long left = budget * unit - values - beside * (n + 1L);
            size = left > 0 ? Math.min(size, left) : size;
          }
        }
      }
      put("kind" + (char) ('a' + n / 41), "" + (10 + n % 41), Samples.bytes((int) size, n));
      values += size;
      if (values == 1 << 20) {
        check();
      }
    }
    put("y", "more than a small page", Samples.bytes(Limits.LEAST_VALUE_BYTES, 0));
    put("z", "0", Samples.text("last"));
    // Without the first record, a record lies across each limit instead.
    checkAroundDeleting(1);
  }

  private static String id(int n) {
    return (10_000 + n / ENDINGS.size()) + ENDINGS.get(n % ENDINGS.size());
  }

  private void checkAroundDeleting(int first) throws StorageException {
    commit();
    if (storage.capabilities().contains(Capability.DURABLE)) {
      storage.close(); // a backend with a cache pages through its engine only when it opens
      storage = underTest.open();
    }
    check();
    RegistryContents before = expected;
    try (Snapshot begun = storage.read(RegistryUnderTest.timeout());
        Snapshot overtaken =
            storage.acquire("old", Floor.NONE, RegistryUnderTest.timeout()).snapshot()) {
      session = RegistryUnderTest.lead(storage);
      List<RecordKey> doomed = new ArrayList<>(before.records().keySet());
      doomed.subList(first, doomed.size() - 1).clear();
      for (RecordKey key : doomed) {
        makeRoom(key, 0);
        batch.delete(key);
      }
      commit();
      for (Snapshot older : List.of(begun, overtaken)) {
        try {
          RegistryContents.drain(older)
              .mustBe(before, "a snapshot begun before deletes (rule 4.3)");
        } catch (FencedException | UnavailableException allowed) {
          underTest.found("a large snapshot beside commits", allowed.getClass().getSimpleName());
        }
      }
    }
    check();
  }

  private void check() throws StorageException {
    commit();
    RegistryUnderTest.read(storage).mustBe(expected, "read()");
    session = storage.acquire("tck", Floor.NONE, RegistryUnderTest.timeout());
    RegistryContents.drain(session.snapshot()).mustBe(expected, "a session's snapshot (rule 4.1)");
  }

  private void put(String kind, String id, byte[] value) throws StorageException {
    RecordKey key = new RecordKey(kind, id);
    makeRoom(key, value.length);
    batch.put(key, value);
  }

  /**
   * Charges each key a minimum share of the byte limit, so that the key limit is also respected.
   */
  private void makeRoom(RecordKey key, int valueBytes) throws StorageException {
    long most = storage.limits().maxBatchBytes();
    long more = Math.max(StoredRecord.countedBytes(key) + valueBytes, most / 3_000);
    if (batchBytes + more > most) {
      commit();
    }
    batchBytes += more;
  }

  private void commit() throws StorageException {
    if (batchBytes > 0) {
      expected = expected.afterCommitting(session, batch.build());
      batch = Batch.of(Samples.HEADER);
      batchBytes = 0;
    }
  }
}
