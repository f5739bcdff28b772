package io.registrar.server.master.flag;

import java.nio.file.Path;

/** Where the master keeps its files. */
public sealed interface WorkDirectory {
  /** The directory; it need not exist yet. */
  Path path();

  /** The directory given by the user. */
  record Given(Path path) implements WorkDirectory {}

  /** The default for a non-durable storage; removed at shutdown. */
  record Temporary(Path path) implements WorkDirectory {}
}
