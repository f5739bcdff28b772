package io.registrar.internal.base.disk;

import java.io.FileInputStream;
import java.io.IOException;
import java.io.InputStream;

/**
 * Recognizes {@code EIO}, of which Java gives only the system's words, in the system's language.
 */
final class DeviceError {
  private static final String IN_ENGLISH = "Input/output error";

  private DeviceError() {}

  static boolean is(IOException failure) {
    return IN_ENGLISH.equals(failure.getMessage()) || localWords().equals(failure.getMessage());
  }

  /**
   * Linux answers a read of a process's own address 0 with that error. Where the file cannot be
   * opened, the message names it, and so equals no other.
   */
  private static String localWords() {
    try (InputStream unmapped = new FileInputStream("/proc/self/mem")) {
      unmapped.read();
      return IN_ENGLISH;
    } catch (IOException e) {
      return String.valueOf(e.getMessage());
    }
  }
}
