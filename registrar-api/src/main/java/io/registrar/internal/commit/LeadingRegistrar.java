package io.registrar.internal.commit;

import java.util.List;
import java.util.function.Supplier;

/** A shell that admin ports up to 1.7.0 link to. The real one is in {@code internal.leading}. */
public final class LeadingRegistrar {
  private final Supplier<List<?>> overdue;

  LeadingRegistrar(Supplier<List<?>> overdue) {
    this.overdue = overdue;
  }

  public List<?> overdue() {
    return overdue.get();
  }
}
