package io.registrar.tck.fault.internal;

/**
 * [Internal] A failure that was compared with the machine's load when it happened, and is the
 * storage's fault. Load at other times of the same test does not excuse it.
 */
public final class Judged extends AssertionError {
  private static final long serialVersionUID = 1L;

  public Judged(String message, Throwable cause) {
    super(message, cause);
  }

  @Override
  public String toString() {
    return String.valueOf(getMessage());
  }
}
