package io.registrar.internal.base.disk;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;

/** An {@link OwnerFile} is held already, by another process or by this one. */
public final class HeldException extends IOException {
  private static final long serialVersionUID = 1L;

  private final boolean inThisProcess;
  private final String text;

  private HeldException(String message, boolean inThisProcess, String text) {
    super(message);
    this.inThisProcess = inThisProcess;
    this.text = text;
  }

  static HeldException here(Path file) {
    return new HeldException(file + " is held by this process already", true, "");
  }

  static HeldException elsewhere(Path file, String text) {
    String holder = text.isEmpty() ? "" : " (" + text + ")";
    return new HeldException(file + " is held by another process" + holder, false, text);
  }

  /** Whether it is held in this process, maybe through another class loader. */
  public boolean inThisProcess() {
    return inThisProcess;
  }

  /** The holder's description from the lock file, if readable. */
  public Optional<String> holder() {
    return text.isEmpty() ? Optional.empty() : Optional.of(text);
  }
}
