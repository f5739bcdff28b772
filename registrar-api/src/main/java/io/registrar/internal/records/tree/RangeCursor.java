package io.registrar.internal.records.tree;

import io.registrar.spi.RecordKey;
import java.util.Collections;
import java.util.Iterator;
import java.util.Map;
import java.util.NavigableMap;
import java.util.NoSuchElementException;
import org.jspecify.annotations.Nullable;

/**
 * The entries of an index whose keys begin with a prefix and come after a key, by key and id. The
 * iterator of a flat map would read all entries of a key at once.
 */
final class RangeCursor<E extends TreeEntry> implements Iterator<E> {
  private final NavigableMap<String, EntryTree<E>> byKey;
  private final String prefix;
  private Map.@Nullable Entry<String, EntryTree<E>> coming;
  private Iterator<E> ofKey = Collections.emptyIterator();

  RangeCursor(NavigableMap<String, EntryTree<E>> byKey, String prefix, String after) {
    this.byKey = byKey;
    this.prefix = prefix;
    this.coming =
        after.isEmpty() || RecordKey.compareIds(after, prefix) < 0
            ? byKey.ceilingEntry(prefix)
            : byKey.higherEntry(after);
  }

  @Override
  public boolean hasNext() {
    if (!ofKey.hasNext() && coming != null && coming.getKey().startsWith(prefix)) {
      ofKey = coming.getValue().iterator(); // no key is without entries
      coming = byKey.higherEntry(coming.getKey());
    }
    return ofKey.hasNext();
  }

  @Override
  public E next() {
    if (!hasNext()) {
      throw new NoSuchElementException("there are no more records");
    }
    return ofKey.next();
  }
}
