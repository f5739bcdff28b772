package io.registrar.zookeeper.internal.client;

import io.registrar.internal.base.library.Library;
import io.registrar.spi.Storage;
import io.registrar.spi.StorageException;
import org.apache.curator.framework.recipes.leader.LeaderLatch;

/** Says at the start that the host's Curator or ZooKeeper client is too old. */
public final class ClientLibraries {
  private ClientLibraries() {}

  public interface Opening {
    Storage open() throws StorageException;
  }

  public static Storage explaining(Opening opening) throws StorageException {
    try {
      return opening.open();
    } catch (LinkageError e) {
      throw Library.explain(e, ClientLibraries.class, Library.CURATOR, Library.ZOOKEEPER);
    }
  }

  /** Only a winner calls this method, so a standby would seem well until it is needed. */
  public static void requireElection() {
    try {
      var unused = LeaderLatch.class.getMethod("getLastPathIsLeader");
    } catch (NoSuchMethodException e) {
      throw Library.CURATOR.unfit(e, ClientLibraries.class);
    }
  }
}
