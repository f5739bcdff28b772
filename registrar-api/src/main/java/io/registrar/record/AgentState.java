package io.registrar.record;

import com.fasterxml.jackson.annotation.JsonProperty;

/** [For embedders] An agent's registration state. */
public enum AgentState {
  /** Admitted and, as far as the master knows, reachable. */
  @JsonProperty("REGISTERED")
  REGISTERED,
  /** Admitted but out of contact; may re-register. */
  @JsonProperty("UNREACHABLE")
  UNREACHABLE,
  /** Permanently removed by an operator; may not re-register under this id. */
  @JsonProperty("GONE")
  GONE
}
