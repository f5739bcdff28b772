package io.registrar.internal.registrar.header;

import io.registrar.RegistryOrigin;
import io.registrar.internal.registrar.watch.Lineage;
import io.registrar.spi.Header;

/** Tells watches which earlier states a header has given up. */
public record HeaderLineage(RegistryHeader header) implements Lineage {
  /** That of a header that has been validated. */
  public static Lineage of(Header stored) {
    return stored.isEmpty() ? NONE : new HeaderLineage(RegistryHeader.read(stored));
  }

  @Override
  public String registry() {
    return header.registry();
  }

  @Override
  public boolean undoes(String registry, long version) {
    RegistryOrigin origin = header.source();
    if (origin != null && origin.registry().equals(registry)) {
      // The source of a move commits once more after its last copy, and changes no record then.
      return origin.role() != RegistryOrigin.Role.MOVED && version > origin.version();
    }
    return header.ownAcceptances().stream().anyMatch(one -> one.undoes(registry, version));
  }
}
