package io.registrar.tck;

import io.registrar.spi.Batch;
import io.registrar.spi.Floor;
import io.registrar.spi.Limits;
import io.registrar.spi.RecordKey;
import io.registrar.spi.Snapshot;
import io.registrar.spi.StorageException;
import io.registrar.spi.StorageSession;
import io.registrar.spi.StoredRecord;
import io.registrar.tck.plain.PlainSnapshot;
import io.registrar.tck.plain.PlainStorage;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiPredicate;
import java.util.function.ToIntFunction;

/** Storages that write correctly, and lose records at the edge of a page. */
final class BrokenPages {
  /** A plain storage rewrites its file with every commit, which is slow at many megabytes. */
  static final Limits FEW_COMMITS = new Limits(1 << 20, 8 << 20, 4_000);

  private BrokenPages() {}

  public static class SessionComparesKindAndIdApart extends Paged {
    public SessionComparesKindAndIdApart() {
      super(
          true,
          skipping(10_000, (cursor, key) -> RecordKey.compareIds(key.id(), cursor.id()) <= 0));
    }
  }

  public static class SessionTakesAShortPageForTheLast extends Paged {
    public SessionTakesAShortPageForTheLast() {
      super(true, all -> all.subList(0, fitting(all, 16 << 20, r -> r.value().length)));
    }
  }

  public static class KeepsTheIdForTheNextKind extends Paged {
    public KeepsTheIdForTheNextKind() {
      super(false, atTheEndOfAKind(2_048));
    }
  }

  public static class DropsTheRecordThatLooksAhead extends Paged {
    public DropsTheRecordThatLooksAhead() {
      super(false, all -> without(all, 1_000));
    }
  }

  public static class LosesAFullLastPage extends Paged {
    public LosesAFullLastPage() {
      super(false, withoutAFullLastPage(4_096));
    }
  }

  public static class SkipsIdsThatExtendTheCursor extends Paged {
    public SkipsIdsThatExtendTheCursor() {
      super(false, afterThePrefix(5_000));
    }
  }

  public static class EndsAtAnExactlyFullPage extends Paged {
    public EndsAtAnExactlyFullPage() {
      super(
          false,
          endingIfExact(4_000_000, r -> StoredRecord.countedBytes(r.key()) + r.value().length));
    }
  }

  public static class DropsTheRecordAcrossTheLimit extends Paged {
    public DropsTheRecordAcrossTheLimit() {
      super(
          false,
          all -> {
            int fit = fitting(all, 16 << 20, r -> r.value().length);
            boolean exact =
                all.stream().limit(fit).mapToInt(r -> r.value().length).sum() == 16 << 20;
            return exact ? all : without(all, fit);
          });
    }
  }

  /** The engine applies its limit first, and leaves out deleted records afterwards. */
  public static class EndsAtAPageOfTombstones extends PlainStorage {
    private final TreeSet<RecordKey> tombstones = new TreeSet<>();

    @Override
    public Limits limits() {
      return FEW_COMMITS;
    }

    @Override
    protected void apply(Batch batch) {
      super.apply(batch);
      tombstones.addAll(batch.deletes());
    }

    @Override
    protected PlainSnapshot snapshot() {
      return !records.isEmpty() && tombstones.headSet(records.firstKey()).size() >= 5_000
          ? new PlainSnapshot(this, version, epoch, header, new TreeMap<>())
          : super.snapshot();
    }
  }

  /** Reads only the first page at a fixed revision, so later pages see concurrent deletes. */
  public static class PinsOnlyTheFirstPage extends PlainStorage {
    private final List<TreeMap<RecordKey, byte[]>> listings = new ArrayList<>();

    @Override
    public Limits limits() {
      return FEW_COMMITS;
    }

    @Override
    protected PlainSnapshot snapshot() {
      TreeMap<RecordKey, byte[]> listed = new TreeMap<>(records);
      if (listed.size() > 5_000) {
        listings.add(listed);
      }
      return new PlainSnapshot(this, version, epoch, header, listed);
    }

    @Override
    protected void apply(Batch batch) {
      super.apply(batch);
      for (TreeMap<RecordKey, byte[]> listed : listings) {
        listed.keySet().stream()
            .skip(5_000)
            .filter(key -> !records.containsKey(key))
            .toList()
            .forEach(listed::remove);
      }
    }
  }

  /** Maps all records, in key order, to those that a faulty listing returns. */
  interface Listing {
    List<StoredRecord> of(List<StoredRecord> all);
  }

  /** After the first page, leaves out the keys that the query wrongly takes as seen. */
  static Listing skipping(int page, BiPredicate<RecordKey, RecordKey> seen) {
    return all -> {
      if (all.size() <= page) {
        return all;
      }
      RecordKey cursor = all.get(page - 1).key();
      return all.stream()
          .filter(r -> r.key().compareTo(cursor) <= 0 || !seen.test(cursor, r.key()))
          .toList();
    };
  }

  static Listing afterThePrefix(int page) {
    return skipping(
        page,
        (cursor, key) -> key.kind().equals(cursor.kind()) && key.id().startsWith(cursor.id()));
  }

  static Listing atTheEndOfAKind(int page) {
    return all -> {
      for (int end = page; end < all.size(); end += page) {
        if (!all.get(end).key().kind().equals(all.get(end - 1).key().kind())) {
          return skipping(end, (cursor, key) -> key.id().compareTo(cursor.id()) <= 0).of(all);
        }
      }
      return all;
    };
  }

  static Listing withoutAFullLastPage(int page) {
    return all -> all.isEmpty() || all.size() % page != 0 ? all : all.subList(0, all.size() - page);
  }

  static Listing endingIfExact(int budget, ToIntFunction<StoredRecord> size) {
    return all -> {
      List<StoredRecord> page = all.subList(0, fitting(all, budget, size));
      return page.stream().mapToInt(size).sum() == budget ? page : all;
    };
  }

  private static int fitting(List<StoredRecord> all, int budget, ToIntFunction<StoredRecord> size) {
    long left = budget;
    for (int i = 0; i < all.size(); i++) {
      left -= size.applyAsInt(all.get(i));
      if (left < 0) {
        return i;
      }
    }
    return all.size();
  }

  private static List<StoredRecord> without(List<StoredRecord> all, int index) {
    return index < all.size() ? all.stream().filter(r -> r != all.get(index)).toList() : all;
  }

  /** Lists wrongly either in sessions or in {@code read}. */
  abstract static class Paged extends PlainStorage {
    private final boolean inSessions;
    private final Listing listing;

    Paged(boolean inSessions, Listing listing) {
      this.inSessions = inSessions;
      this.listing = listing;
    }

    private boolean acquiring;

    @Override
    public Limits limits() {
      return FEW_COMMITS;
    }

    @Override
    protected StorageSession session(Floor floor) {
      acquiring = true;
      return super.session(floor);
    }

    @Override
    public synchronized Snapshot read(Duration timeout) throws StorageException {
      acquiring = false;
      return super.read(timeout);
    }

    @Override
    protected PlainSnapshot snapshot() {
      if (acquiring != inSessions) {
        return super.snapshot();
      }
      TreeMap<RecordKey, byte[]> listed = new TreeMap<>();
      listing
          .of(
              records.entrySet().stream()
                  .map(e -> new StoredRecord(e.getKey(), e.getValue()))
                  .toList())
          .forEach(r -> listed.put(r.key(), r.value()));
      return new PlainSnapshot(this, version, epoch, header, listed);
    }
  }
}
