package io.registrar;

import com.fasterxml.jackson.annotation.JsonEnumDefaultValue;
import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.Objects;

/**
 * [For embedders] The source of a copied registry. A copy has its own id, so masters accept it in
 * place of the source only if its role says so.
 *
 * @param registry the id of the registry that was copied
 * @param epoch the epoch that the copy was made at
 * @param version the version that was copied; later commits are not in the copy
 * @param role what the copy is for
 */
public record RegistryOrigin(String registry, long epoch, long version, Role role) {
  public RegistryOrigin {
    Objects.requireNonNull(registry, "registry");
    Objects.requireNonNull(role, "role");
  }

  /** Whether both were copied from the same version of one registry, regardless of role. */
  boolean isOfSameRecords(RegistryOrigin other) {
    return registry.equals(other.registry) && epoch == other.epoch && version == other.version;
  }

  /** What a copy of a registry is for. */
  public enum Role {
    /**
     * An independent copy, as for a restore drill: masters that know the source refuse it. Unknown
     * roles from later releases are read as this one, the most restrictive.
     */
    @JsonEnumDefaultValue
    @JsonProperty("COPY")
    COPY,
    /** A replacement for the source: masters that know the source accept it. */
    @JsonProperty("SUCCESSOR")
    SUCCESSOR,
    /** The source itself after a move: masters that know the source accept it. */
    @JsonProperty("MOVED")
    MOVED
  }
}
