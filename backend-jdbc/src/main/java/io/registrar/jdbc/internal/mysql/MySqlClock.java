package io.registrar.jdbc.internal.mysql;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;

/**
 * Decides whether the server's clock is another machine's, by what either end sees.
 *
 * <p>It is if the URL's host is not an address of the master's machine. It also is if that host is
 * a loopback address but the server sees its client come from elsewhere, as behind a proxy beside
 * the master; this needs Linux. On Linux, a server whose {@code @@hostname} is the master's host
 * name never counts. A container with a name and an address of its own counts as another machine,
 * even if it shares the master's clock.
 */
final class MySqlClock {
  /**
   * The server does not tell its own address, so its view is that of names: it has another than
   * this machine, and the client is not its own. That matters only behind a proxy on loopback. A
   * server with this machine's name is here, by whatever detour it was reached.
   */
  static final String READ =
      """
      select floor(unix_timestamp(now(3)) * 1000) from dual
      where not (hex(@@hostname) <=> hex(@machine))
        and (@elsewhere or (@by_loopback and @machine is not null
          and substring_index(user(), '@', -1) not in ('localhost', '127.0.0.1', '::1')))
      """;

  /** The JDK gives the name only after a lookup, which may block or fail. */
  private static final Path HOST_NAME = Path.of("/proc/sys/kernel/hostname");

  private MySqlClock() {}

  /** The statement that tells a new session what the client sees. */
  static String clientsView(InetAddress server) throws IOException {
    boolean here = server.isLoopbackAddress() || NetworkInterface.getByInetAddress(server) != null;
    return "set @elsewhere = "
        + !here
        + ", @by_loopback = "
        + server.isLoopbackAddress()
        + ", @machine = "
        + machine();
  }

  private static String machine() throws IOException {
    if (!Files.isReadable(HOST_NAME)) {
      return "null";
    }
    String name = new String(Files.readAllBytes(HOST_NAME), UTF_8).strip();
    return "x'" + HexFormat.of().formatHex(name.getBytes(UTF_8)) + "'";
  }
}
