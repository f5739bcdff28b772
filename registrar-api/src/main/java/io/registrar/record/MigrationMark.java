package io.registrar.record;

import io.registrar.spi.RecordKey;
import java.util.List;
import java.util.stream.Stream;

/**
 * [Internal] The one record that says which migrations the others have had. A stored format: never
 * rename a component.
 *
 * @param done all records have had the migrations up to this one
 * @param begun as {@code done}, or the migration up to which they are being converted
 * @param kinds those that are being converted, sorted
 * @param kind with {@code id}, the cursor: records of those kinds up to it are converted, and those
 *     after it are not
 * @hidden
 */
public record MigrationMark(int done, int begun, List<String> kinds, String kind, String id) {
  public static final RecordKey KEY = new RecordKey("registrar-migration", "1");
  public static final RecordType<MigrationMark> TYPE =
      RecordType.json(KEY.kind(), MigrationMark.class, mark -> KEY.id());

  /** With an index into {@link #kinds}, the kind of a result whose place is after the cursor. */
  private static final String PARKED = "registrar-parked-";

  public MigrationMark {
    kinds = List.copyOf(kinds);
  }

  static MigrationMark at(int number) {
    return new MigrationMark(number, number, List.of(), "", "");
  }

  public static MigrationMark in(Records records) {
    return records.get(TYPE, KEY.id()).orElseGet(() -> at(0));
  }

  public boolean isConverting() {
    return begun > done;
  }

  MigrationMark past(RecordKey key) {
    return new MigrationMark(done, begun, kinds, key.kind(), key.id());
  }

  MigrationMark pastAll() {
    return new MigrationMark(done, begun, kinds, "~", ""); // sorts after every kind
  }

  boolean hasPassed(RecordKey key) {
    int byKind = key.kind().compareTo(kind);
    return byKind != 0 ? byKind < 0 : RecordKey.compareIds(key.id(), id) <= 0;
  }

  public static boolean isParked(String kind) {
    return kind.startsWith(PARKED);
  }

  /** The last migration that a record has had. */
  int hadBy(RecordKey key) {
    return hasPassed(key) ? begun : done;
  }

  /** The records of a kind that come after the cursor. */
  Stream<RecordEntry> ahead(Records stored, String ofKind) {
    int byKind = ofKind.compareTo(kind);
    return byKind < 0
        ? Stream.empty()
        : byKind == 0 ? stored.ofKind(ofKind).after(id) : stored.ofKind(ofKind).stream();
  }

  /**
   * Whether the other state can differ from this one only by writes, and by a cursor that went on.
   */
  boolean leadsTo(MigrationMark next) {
    int byKind = next.kind.compareTo(kind);
    boolean wentOn = byKind != 0 ? byKind > 0 : RecordKey.compareIds(next.id, id) >= 0;
    return done == next.done && (!isConverting() || (begun == next.begun && wentOn));
  }

  RecordKey parked(RecordKey place) {
    return new RecordKey(PARKED + kinds.indexOf(place.kind()), place.id());
  }

  RecordKey place(RecordKey parked) {
    int index = Integer.parseInt(parked.kind().substring(PARKED.length()));
    return new RecordKey(kinds.get(index), parked.id());
  }
}
