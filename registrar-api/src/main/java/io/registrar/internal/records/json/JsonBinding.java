package io.registrar.internal.records.json;

import java.util.Properties;
import org.jspecify.annotations.Nullable;

/** How {@link PlainJson} reads, writes and compares the values of one Java type. Thread-safe. */
interface JsonBinding {
  Object read(JsonInput in) throws UnusualJsonException;

  /**
   * @param value anything, since an unchecked cast can put that into a collection
   * @return what {@link #read} gives for the written bytes, if the output {@linkplain
   *     JsonOutput#rebuilding rebuilds}
   */
  @Nullable Object write(@Nullable Object value, JsonOutput out) throws UnusualJsonException;

  /** True only if a {@link ValueComparison} would find no difference. */
  default boolean isSame(@Nullable Object put, @Nullable Object back) {
    return put != null && back != null && put.getClass() == back.getClass() && put.equals(back);
  }

  /** Whether it is a collection or a map of the JDK, with no comparator or defaults to lose. */
  static boolean isUsual(Object all) {
    return all.getClass().getClassLoader() == null
        && !(all instanceof Properties)
        && Order.comparatorOf(all) == null;
  }
}
