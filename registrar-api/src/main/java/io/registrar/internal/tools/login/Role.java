package io.registrar.internal.tools.login;

import java.util.Locale;

/**
 * A login's role, as the command writes it to a credentials file and the master reads it. From
 * reader upwards, each role includes the previous one's permissions.
 */
public enum Role {
  /** Registers and changes only the agent whose id is the caller's name. */
  AGENT,
  /** Reads. */
  READER,
  /** Changes records. */
  OPERATOR,
  /** Changes the registry's members and formats. */
  ADMINISTRATOR;

  /** Parses a role's lower-case name; {@code subject} begins the message if there is none. */
  public static Role parse(String subject, String text) {
    for (Role role : values()) {
      if (role.name().toLowerCase(Locale.ROOT).equals(text)) {
        return role;
      }
    }
    throw new IllegalArgumentException(
        subject + " must be agent, reader, operator or administrator; got '" + text + "'");
  }

  public boolean isAtLeast(Role other) {
    return this != AGENT && compareTo(other) >= 0;
  }
}
