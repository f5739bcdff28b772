package io.registrar.jdbc.internal.postgres;

import java.net.InetAddress;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.util.Arrays;

/** The two ends of a TCP connection, as one of them sees them. */
record TcpEndpoints(InetAddress client, InetAddress server) {
  /** Where a connection to any loopback address comes from, unless its client chooses otherwise. */
  private static final byte[] USUAL_LOOPBACK = {127, 0, 0, 1};

  /** Whether the ends look like two machines. */
  boolean leavesItsMachine() throws SocketException {
    boolean byLoopback =
        server.isLoopbackAddress() && Arrays.equals(client.getAddress(), USUAL_LOOPBACK);
    return !client.equals(server) && !byLoopback && !endsOnThisMachine();
  }

  /** A loopback address does not tell, since every machine has it. */
  boolean endsOnThisMachine() throws SocketException {
    return !server.isLoopbackAddress() && NetworkInterface.getByInetAddress(server) != null;
  }
}
