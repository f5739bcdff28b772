package io.registrar.log.internal.storage;

import io.registrar.log.paxos.Position;
import java.io.IOException;
import java.nio.file.Path;

/** The system has failed a read of an open segment. That may pass, or be a bad sector. */
public final class UnreadableEntryException extends IOException {
  private static final long serialVersionUID = 1L;

  private final long position;
  private final transient Path file;

  UnreadableEntryException(Position position, Path file, IOException cause) {
    super(cause.getMessage(), cause);
    this.position = position.value();
    this.file = file;
  }

  /** The entry at which the read has failed. */
  public Position position() {
    return new Position(position);
  }

  /** What this failure means once it has lasted. */
  public DamagedEntryException asDamage() {
    return new DamagedEntryException(
        "the entry at " + position() + " stays unreadable: " + getMessage(), file);
  }
}
