package io.registrar.log.internal.port;

import java.io.IOException;

/** A member refused a client's request. The message says why, and what to do instead. */
public final class RequestRefusedException extends IOException {
  private static final long serialVersionUID = 1;

  /** The message is shown to the user. */
  public RequestRefusedException(String why) {
    super(why);
  }
}
