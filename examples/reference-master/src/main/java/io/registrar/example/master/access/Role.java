package io.registrar.example.master.access;

/** A caller's role. From reader upwards, each role includes the previous one's permissions. */
public enum Role {
  /** Registers and changes only the agent whose id is the caller's name. */
  AGENT,
  /** Reads. */
  READER,
  /** Changes records. */
  OPERATOR,
  /** Changes the registry's members and formats. */
  ADMINISTRATOR;

  boolean isAtLeast(Role other) {
    return this != AGENT && compareTo(other) >= 0;
  }
}
