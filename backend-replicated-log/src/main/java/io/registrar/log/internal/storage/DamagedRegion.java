package io.registrar.log.internal.storage;

import java.nio.file.Path;

/**
 * A location where synced data is lost or corrupt.
 *
 * @param file the damaged file
 * @param offset in bytes from the start of the file
 * @param what a description of the damage
 */
public record DamagedRegion(Path file, long offset, String what) {
  @Override
  public String toString() {
    return file + " at byte " + offset + ": " + what;
  }
}
