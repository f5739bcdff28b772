package io.registrar.internal;

import java.util.Set;
import java.util.TreeSet;

/** The fields that a thread's decoding has read with a loss. A codec can return only the value. */
public final class LostFields {
  private static final ThreadLocal<Set<String>> FIELDS = ThreadLocal.withInitial(TreeSet::new);

  private LostFields() {}

  /** An empty set, which receives the names of such fields as this thread decodes. */
  public static Set<String> begin() {
    Set<String> fields = FIELDS.get();
    fields.clear();
    return fields;
  }

  public static void add(String field) {
    FIELDS.get().add(field);
  }
}
