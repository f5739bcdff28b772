package io.registrar.record;

import io.registrar.spi.RecordKey;
import java.util.Iterator;
import java.util.NoSuchElementException;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The keys on which two sets of records differ: both are read once, side by side, in their order.
 */
final class DifferingKeys implements Iterator<RecordKey> {
  private final Iterator<RecordEntry> left;
  private final Iterator<RecordEntry> right;
  private @Nullable RecordEntry nextLeft;
  private @Nullable RecordEntry nextRight;
  private @Nullable RecordKey found;

  DifferingKeys(Iterator<RecordEntry> left, Iterator<RecordEntry> right) {
    this.left = left;
    this.right = right;
    nextLeft = nextOf(left);
    nextRight = nextOf(right);
  }

  private static @Nullable RecordEntry nextOf(Iterator<RecordEntry> entries) {
    return entries.hasNext() ? entries.next() : null;
  }

  @Override
  public boolean hasNext() {
    while (found == null && (nextLeft != null || nextRight != null)) {
      found = step(nextLeft, nextRight);
    }
    return found != null;
  }

  /** Advances past the smaller key, and returns it if the two sides differ there. */
  private @Nullable RecordKey step(@Nullable RecordEntry one, @Nullable RecordEntry other) {
    int order =
        one == null ? 1 : other == null ? -1 : one == other ? 0 : one.key().compareTo(other.key());
    if (order <= 0) {
      nextLeft = nextOf(left);
    }
    if (order >= 0) {
      nextRight = nextOf(right);
    }
    RecordEntry smaller = order <= 0 ? one : other;
    return smaller == null || (order == 0 && smaller.isSame(other)) ? null : smaller.key();
  }

  @Override
  public RecordKey next() {
    if (!hasNext()) {
      throw new NoSuchElementException("there are no more differences");
    }
    RecordKey key = found;
    found = null;
    return Objects.requireNonNull(key);
  }
}
