package io.registrar.internal.commit;

import io.registrar.Registrar;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** A shell that admin ports up to 1.7.0 link to. The real one is in {@code internal.leading}. */
public final class TopPackage {
  private static volatile @Nullable Function<Registrar, List<?>> overdue;

  private TopPackage() {}

  /** The function is handed down, because this package must not depend on those above it. */
  public static void install(Function<Registrar, List<?>> overdueOf) {
    overdue = overdueOf;
  }

  public static TopPackage access() {
    return new TopPackage();
  }

  public LeadingRegistrar behind(Registrar registrar) {
    return new LeadingRegistrar(() -> Objects.requireNonNull(overdue).apply(registrar));
  }
}
