package io.registrar.tck;

import static org.assertj.core.api.Assertions.assertThat;

import io.registrar.spi.Limits;
import io.registrar.spi.Snapshot;
import io.registrar.spi.StorageException;
import io.registrar.spi.StoredRecord;
import io.registrar.tck.plain.PlainStorage;
import io.registrar.tck.plain.PlainStorageProvider;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.ToIntFunction;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The bugs of {@link BrokenPages} would be caught at every common page size. */
@Tag("release")
class PageEdgesTest {
  private static final List<List<StoredRecord>> READS = new ArrayList<>();

  /** A correct storage that records the contents of each read. */
  public static class NotesItsReads extends PlainStorageProvider {
    @Override
    protected PlainStorage storage() {
      return new PlainStorage() {
        @Override
        public Limits limits() {
          return BrokenPages.FEW_COMMITS;
        }

        @Override
        public synchronized Snapshot read(Duration timeout) throws StorageException {
          READS.add(
              records.entrySet().stream()
                  .map(e -> new StoredRecord(e.getKey(), e.getValue()))
                  .toList());
          return super.read(timeout);
        }
      };
    }
  }

  @BeforeAll
  static void fill(@TempDir Path counted, @TempDir Path weighed) throws Exception {
    for (Path directory : List.of(counted, weighed)) {
      RegistryUnderTest underTest =
          new RegistryUnderTest(
              work -> StorageTarget.of(NotesItsReads.class, work), Faults.none(), directory);
      try {
        PageEdges edges = new PageEdges(underTest);
        if (directory.equals(counted)) {
          edges.byCount();
        } else {
          edges.byBytes();
        }
      } finally {
        underTest.close();
      }
    }
  }

  @AfterAll
  static void forget() {
    READS.clear();
  }

  @ParameterizedTest
  @ValueSource(
      ints = {
        10, 25, 32, 50, 64, 100, 128, 200, 250, 256, 300, 500, 512, 1_000, 1_024, 1_500, 2_000,
        2_048, 2_500, 3_000, 4_000, 4_096, 5_000, 8_192, 10_000
      })
  void aPageOfRecordsEndsWithTheRegistryAndWithAKind(int page) {
    assertThat(shows(BrokenPages.withoutAFullLastPage(page))).as("with the registry").isTrue();
    assertThat(shows(BrokenPages.atTheEndOfAKind(page))).as("with a kind").isTrue();
  }

  @ParameterizedTest
  @ValueSource(
      ints = {
        64 << 10,
        128 << 10,
        256 << 10,
        512 << 10,
        1_000_000,
        1 << 20,
        3 << 19,
        2_000_000,
        2 << 20,
        4_000_000,
        4 << 20,
        5 << 20,
        8_000_000,
        8 << 20,
        10_000_000,
        10 << 20,
        16_000_000,
        16 << 20
      })
  void aPageOfBytesIsExactlyFullHoweverTheyAreCounted(int budget) {
    List<ToIntFunction<StoredRecord>> measures =
        List.of(
            r -> r.value().length,
            r -> r.value().length + r.key().idBytes(),
            r -> r.value().length + r.key().idBytes() + r.key().kind().length(),
            r -> r.value().length + StoredRecord.countedBytes(r.key()));
    assertThat(measures.stream().map(size -> shows(BrokenPages.endingIfExact(budget, size))))
        .containsExactly(true, true, true, true);
  }

  private static boolean shows(BrokenPages.Listing listing) {
    return READS.stream().anyMatch(all -> listing.of(all).size() != all.size());
  }
}
