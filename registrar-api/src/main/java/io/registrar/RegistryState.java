package io.registrar;

import com.fasterxml.jackson.annotation.JsonProperty;

/** [For embedders] Whether a registry may be led. */
public enum RegistryState {
  /** It is the authoritative registry. */
  @JsonProperty("ACTIVE")
  ACTIVE,
  /** An import or move into it is incomplete. */
  @JsonProperty("IMPORTING")
  IMPORTING,
  /** It has moved elsewhere. */
  @JsonProperty("MOVED")
  MOVED
}
