package io.registrar.internal.base.net;

import java.net.InetAddress;

/**
 * The loopback address that Debian and Ubuntu give a machine's own name. Whoever gets it has most
 * likely meant the machine's real address, while any other loopback address is chosen on purpose.
 */
public final class OwnNameAddress {
  /** The address and its fault, for a warning. */
  public static final String EXPLAINED =
      "127.0.1.1, the loopback address that Debian and Ubuntu give a machine's own name, which no"
          + " other machine can reach";

  private OwnNameAddress() {}

  /** Looks up no name. */
  public static boolean is(InetAddress address) {
    return address.getHostAddress().equals("127.0.1.1");
  }
}
