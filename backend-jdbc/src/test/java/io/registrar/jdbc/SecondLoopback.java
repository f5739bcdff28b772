package io.registrar.jdbc;

import java.io.IOException;
import java.net.BindException;
import java.net.InetSocketAddress;
import java.net.Socket;
import org.junit.jupiter.api.Assumptions;

/** Another address of the loopback interface, which stands for another machine. */
public final class SecondLoopback {
  private static final String ADDRESS = "127.0.0.2";

  private SecondLoopback() {}

  /** Skips the test on a machine that lacks the address, as a Mac does. */
  public static String address() throws IOException {
    try (Socket socket = new Socket()) {
      socket.bind(new InetSocketAddress(ADDRESS, 0));
      return ADDRESS;
    } catch (BindException e) {
      return Assumptions.abort("the loopback interface lacks the address " + ADDRESS + ": " + e);
    }
  }
}
