package io.registrar.leveldb.internal.engine;

/** Which build of LevelDB to run. Both read and write the same files. */
public enum EngineChoice {
  /** The Java port, as we have mended it. */
  JAVA,
  /** The native library, which one failed file operation can ruin. */
  NATIVE,
  /** The same as {@link #JAVA}. */
  AUTO
}
