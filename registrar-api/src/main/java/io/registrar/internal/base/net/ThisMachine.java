package io.registrar.internal.base.net;

import java.net.Inet4Address;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.net.SocketException;

/** Tells this machine's addresses from others, for the sake of messages. */
public final class ThisMachine {
  /** Every port says it in these words, which the manual explains. */
  public static final String LACKS_ADDRESS = "no interface of this machine has that address";

  private ThisMachine() {}

  /** Whether no interface has this address; false if the system does not say. */
  public static boolean lacks(InetAddress address) {
    // Linux answers at all of 127.0.0.0/8, although its interface lists only one address.
    if (address.isAnyLocalAddress()
        || (address instanceof Inet4Address && address.isLoopbackAddress())) {
      return false;
    }
    try {
      return NetworkInterface.getByInetAddress(address) == null;
    } catch (SocketException unknown) {
      return false;
    }
  }
}
