package io.registrar.zookeeper.internal.client;

import java.util.List;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.data.ACL;
import org.apache.zookeeper.data.Id;

/**
 * [Internal] The access control list of the nodes that we create.
 *
 * @hidden
 */
public enum Access {
  /** Anyone may read and write. The only choice without credentials. */
  OPEN(new ACL(ZooDefs.Perms.ALL, new Id("world", "anyone"))),
  /** Clients with our credentials may do everything; anyone may read. */
  READABLE(
      new ACL(ZooDefs.Perms.ALL, new Id("auth", "")),
      new ACL(ZooDefs.Perms.READ, new Id("world", "anyone"))),
  /** Clients with our credentials may do everything; others have no access. */
  CLOSED(new ACL(ZooDefs.Perms.ALL, new Id("auth", "")));

  private final List<ACL> list;

  Access(ACL... entries) {
    list = List.of(entries);
  }

  public List<ACL> list() {
    return list;
  }

  /** How many bytes the list takes in the request that creates a node. */
  public int wireBytes() {
    int bytes = Integer.BYTES;
    for (ACL entry : list) {
      bytes +=
          3 * Integer.BYTES + entry.getId().getScheme().length() + entry.getId().getId().length();
    }
    return bytes;
  }
}
