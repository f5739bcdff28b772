package io.registrar.internal.base.disk;

import java.io.IOException;
import java.nio.file.Path;
import org.slf4j.Logger;

/**
 * Makes the name of a new file or directory durable, where its owner can also work without that.
 */
public final class NewNames {
  private NewNames() {}

  /**
   * Syncs the directory that holds the file, or its target if it is a link. A failure is only
   * logged, because some file systems sync no directory.
   */
  public static void syncOrWarn(Path made, Logger log) {
    try {
      DirectorySync.sync(NamedFiles.followed(made).resolveSibling("."));
    } catch (IOException e) {
      warn(made, e, log);
    }
  }

  /** The same, for a file that was made through this handle. */
  public static void syncOrWarn(DirectoryHandle directory, Path made, Logger log) {
    try {
      directory.sync();
    } catch (IOException e) {
      warn(made, e, log);
    }
  }

  private static void warn(Path made, IOException e, Logger log) {
    log.warn("cannot sync the directory of {}: {}", made, e.toString());
  }
}
