package io.registrar.internal.recovery;

import java.util.concurrent.TimeoutException;

/** As a cause, says that a takeover was given up because the embedder's code has blocked it. */
public final class BlockedTakeoverException extends TimeoutException {
  private static final long serialVersionUID = 1L;

  BlockedTakeoverException(String message) {
    super(message);
  }
}
