package io.registrar.leveldb;

/** Which build of LevelDB to run. All of them read and write the same files. */
enum EngineChoice {
  /**
   * The native library, or the Java port where there is none for the platform, or where its syncs
   * would not survive a power loss.
   */
  AUTO,
  /** The native library; opening fails without it. */
  NATIVE,
  /** The Java port. */
  JAVA;

  /**
   * Resolves this choice for an operating system.
   *
   * <p>On macOS a sync leaves data in the disk's cache unless it uses {@code F_FULLFSYNC}. The JDK,
   * and so the Java port, uses it; the native library does not. On Windows the native library never
   * calls {@code FlushFileBuffers} for a commit.
   *
   * @param system the value of the system property {@code os.name}
   */
  EngineChoice on(String system) {
    return this == AUTO && (system.startsWith("Mac") || system.startsWith("Windows")) ? JAVA : this;
  }
}
