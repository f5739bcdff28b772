package io.registrar.zookeeper.internal.client;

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
public record ServersInPath(String explanation) {
  private static final String WITH_PORT = "[\\w.-]+:\\d{1,5}";
  private static final String IPV4 = "\\d{1,3}(?:\\.\\d{1,3}){3}";

  /** Its last label has a letter, unlike that of a version or a date. */
  private static final String FULL_NAME = "(?:[\\w-]+\\.){2,}\\d*[A-Za-z][\\w-]*";

  /** A comma is legal in a path, so what follows must look like a server. */
  private static final Pattern SERVER =
      Pattern.compile(",(?:[^/]*@)?(?:" + WITH_PORT + "|" + IPV4 + "|" + FULL_NAME + ")(?:[/,]|$)");

  /** A bare name counts as a server only if the path comes again after it. */
  private static final Pattern REPEATED_PATH = Pattern.compile("^(.*?)/?,[^/]+\\1/?(?:,|$)");

  /** The mistake, if the address appears to have it. */
  public static Optional<ServersInPath> of(ZooKeeperUrl address) {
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

  public IncompatibleException refusal() {
    return new IncompatibleException(
        explanation + ". No registry was created: correct the address");
  }

  public String warning() {
    return explanation
        + ". The registry at the present path stays in use, and no other path leads to it: check"
        + " that all masters have the same path, and move the registry with 'registrar migrate'"
        + " before you correct the address";
  }
}
