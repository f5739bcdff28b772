package io.registrar.leveldb.internal.files;

import io.registrar.leveldb.internal.files.ByteCursor.MalformedException;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;

/**
 * One record of LevelDB's manifest.
 *
 * @param named whether it names the comparator, as the first record does
 * @param added the new tables: number and size in bytes
 */
record ManifestEdit(
    boolean named,
    OptionalLong logNumber,
    OptionalLong previousLogNumber,
    OptionalLong lastSequence,
    Set<Place> deleted,
    Map<Long, Long> added) {
  private static final int COMPARATOR = 1;
  private static final int LOG_NUMBER = 2;
  private static final int NEXT_FILE_NUMBER = 3;
  private static final int LAST_SEQUENCE = 4;
  private static final int COMPACT_POINTER = 5;
  private static final int DELETED_FILE = 6;
  private static final int NEW_FILE = 7;
  private static final int PREVIOUS_LOG_NUMBER = 9;

  /** A table that moves to the next level keeps its number. */
  record Place(long level, long table) {}

  static ManifestEdit parse(byte[] record) throws MalformedException {
    boolean named = false;
    OptionalLong logNumber = OptionalLong.empty();
    OptionalLong previousLogNumber = OptionalLong.empty();
    OptionalLong lastSequence = OptionalLong.empty();
    Set<Place> deleted = new HashSet<>();
    Map<Long, Long> added = new HashMap<>();
    ByteCursor in = new ByteCursor(record, 0, record.length);
    while (in.hasMore()) {
      int tag = (int) in.varint();
      switch (tag) {
        case COMPARATOR -> {
          in.skipString();
          named = true;
        }
        case LOG_NUMBER -> logNumber = OptionalLong.of(in.varint());
        case NEXT_FILE_NUMBER -> in.varint();
        case LAST_SEQUENCE -> lastSequence = OptionalLong.of(in.varint());
        case COMPACT_POINTER -> {
          in.varint();
          in.skipString();
        }
        case DELETED_FILE -> deleted.add(new Place(in.varint(), in.varint()));
        case NEW_FILE -> {
          in.varint();
          added.put(in.varint(), in.varint());
          in.skipString();
          in.skipString();
        }
        case PREVIOUS_LOG_NUMBER -> previousLogNumber = OptionalLong.of(in.varint());
        default -> throw new MalformedException("an edit of the unknown kind " + tag);
      }
    }
    return new ManifestEdit(named, logNumber, previousLogNumber, lastSequence, deleted, added);
  }
}
