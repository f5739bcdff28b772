package io.registrar.tck.fault;

import java.io.IOException;
import java.net.Socket;

/** What the connections of a {@link TcpProxy} run over. The fault campaign gives it a bandwidth. */
interface Wire {
  /** As fast as the loopback device. */
  Wire UNLIMITED = new Wire() {};

  /** Called for both sockets of a connection, before they carry anything. */
  default void attach(Socket socket) throws IOException {}

  /** Blocks for as long as these bytes take. Each connection calls it on a thread of its own. */
  default void carry(Direction direction, int bytes) throws InterruptedException {}
}
