package io.registrar.internal.registrar.witness;

import java.io.IOException;
import java.nio.file.Path;

/** The witness cannot be written now. Unlike its refusal of a registry, that may pass. */
public final class UnwritableWitnessException extends IOException {
  private static final long serialVersionUID = 1L;

  UnwritableWitnessException(Path file, IOException cause) {
    super("the witness " + file + " cannot be written: " + cause, cause);
  }
}
