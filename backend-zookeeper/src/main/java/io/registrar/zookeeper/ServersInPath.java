package io.registrar.zookeeper;

import io.registrar.spi.IncompatibleException;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * The mistake of writing the path after each server, as in {@code zk://a:2181/shop,b:2181/shop}.
 * That address names one server and an odd path, so masters that list the servers in different
 * orders would each lead a registry of their own.
 *
 * @param explanation how the address is read, and how to write it
 */
record ServersInPath(String explanation) {
  /** A comma is legal in a path, so what follows must have a port, or the dots of a full name. */
  private static final Pattern SERVER =
      Pattern.compile(",(?:[^/]*@)?(?:[\\w.-]+:\\d{1,5}|[\\w-]+(?:\\.[\\w-]+){2,})(?:[/,]|$)");

  /** A bare name counts as a server only if the path comes again after it. */
  private static final Pattern REPEATED_PATH = Pattern.compile("^(.*?)/?,[^/]+\\1/?(?:,|$)");

  /** The mistake, if the address appears to have it. */
  static Optional<ServersInPath> of(ZooKeeperUrl address) {
    String path = address.path();
    if (!SERVER.matcher(path).find() && !REPEATED_PATH.matcher(path).find()) {
      return Optional.empty();
    }
    return Optional.of(
        new ServersInPath(
            "the ZooKeeper address seems to list more servers after "
                + address.servers()
                + ", but they are read as part of its path; the path belongs after the last server"
                + " only, as in zk://host1:2181,host2:2181/path"));
  }

  IncompatibleException refusal() {
    return new IncompatibleException(
        explanation + ". No registry was created: correct the address");
  }

  String warning() {
    return explanation
        + ". The registry at the present path stays in use, and no other path leads to it: check"
        + " that all masters have the same path, and move the registry with 'registrar migrate'"
        + " before you correct the address";
  }
}
