package io.registrar.internal.tools.flag;

import io.registrar.spi.RegistryName;
import java.util.Optional;

/**
 * The name that a move or a restore gives a registry. Operators must hear of a change, because a
 * master that keeps the former name finds an empty storage, and leads it if it has no witness.
 *
 * @param former empty if it is not known, as for a snapshot
 */
public record TargetName(Optional<RegistryName> former, RegistryName name) {
  /** What to say before the work begins, if the name changes. */
  public Optional<String> warning() {
    return former
        .filter(old -> !old.equals(name))
        .map(
            old ->
                "warning: the registry's name changes from '"
                    + old
                    + "' to '"
                    + name
                    + "'; give every master the new name, or it will not find the records");
  }

  /** The default goes without saying only if the masters are known to have it already. */
  boolean needsFlag() {
    return !name.equals(RegistryName.DEFAULT) || !former.equals(Optional.of(name));
  }
}
