package io.registrar;

import io.registrar.spi.MalformedTextException;

/**
 * [For embedders] The requester of a change, as recorded in audit entries.
 *
 * @param name 1 to 256 characters
 */
public record Principal(String name) {
  /** The master itself, acting on what it has observed. */
  public static final Principal MASTER = new Principal("master");

  /**
   * @throws IllegalArgumentException if the name is empty or too long
   */
  public Principal {
    if (name == null || name.isEmpty() || name.length() > 256) {
      throw new MalformedTextException("a principal's name must be 1 to 256 characters");
    }
  }

  @Override
  public String toString() {
    return name;
  }
}
