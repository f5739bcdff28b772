package io.registrar.internal.registrar.header;

import com.fasterxml.jackson.annotation.JsonEnumDefaultValue;
import com.fasterxml.jackson.annotation.JsonProperty;
import io.registrar.spi.Capability;
import io.registrar.spi.Storage;

/** How further masters come to use the target of a move. Stored in the source's header. */
public enum Sharing {
  /** The move was taken back, or made by a release that did not record this. */
  @JsonEnumDefaultValue
  @JsonProperty("UNKNOWN")
  UNKNOWN(
      "each master keeps its own work directory and member id, and none can use a storage on another"
          + " machine's disk"),
  /** All masters connect to one engine. */
  @JsonProperty("ALL")
  ALL("each master keeps its own work directory"),
  /** Each master holds a replica. */
  @JsonProperty("MEMBERS")
  MEMBERS(
      "other masters cannot use these settings; to let one join, the leader needs"
          + " the option log_listen=HOST:PORT; run 'registrar member add ID@HOST:PORT', start the other with"
          + " its own work directory and the options log_replica_id=ID and log_members naming both, and run"
          + " 'registrar member promote ID'"),
  /** One process holds the files. */
  @JsonProperty("NONE")
  NONE("other masters cannot share this storage, and must stay stopped");

  private final String advice;

  Sharing(String advice) {
    this.advice = advice;
  }

  /** How this open storage is shared. */
  public static Sharing of(Storage storage) {
    if (storage.membershipAdmin().isPresent()) {
      return MEMBERS;
    }
    return storage.capabilities().contains(Capability.SHARED) ? ALL : NONE;
  }

  /** Which masters can use the target's flags, and what the others do. */
  public String advice() {
    return advice;
  }

  /** What to do, for the operator who made the move. */
  public String start(String flags) {
    return (isLocal() ? "start the master that made the move with " : "start the masters with ")
        + flags;
  }

  private boolean isLocal() {
    return this == MEMBERS || this == NONE;
  }

  /** What to do, for a master that has just been shown the target's flags. */
  public String adviceToAnyMaster() {
    return "start this master with those settings"
        + (isLocal() ? " only if its machine made the move; " : "; ")
        + advice;
  }
}
