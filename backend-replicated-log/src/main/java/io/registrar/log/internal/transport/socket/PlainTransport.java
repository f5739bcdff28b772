package io.registrar.log.internal.transport.socket;

import io.registrar.internal.base.message.ThrottledLog;
import io.registrar.log.paxos.MemberId;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;

/** Plain TCP, restricted to loopback unless configured otherwise. */
final class PlainTransport implements Transport {
  /** The addresses that connections may use. */
  enum Reach {
    LOOPBACK,
    ANYWHERE
  }

  private final ThrottledLog log = NetworkMeter.newLog();
  private final Reach reach;
  private final UnaryOperator<String> spelling;

  PlainTransport(Reach reach, UnaryOperator<String> spelling) {
    this.reach = reach;
    this.spelling = spelling;
  }

  @Override
  public void checkListen(InetSocketAddress address) throws IOException {
    check(address, "listen at");
  }

  @Override
  public void checkDial(InetSocketAddress address) throws IOException {
    check(address, "connect to");
  }

  private void check(InetSocketAddress address, String verb) throws IOException {
    if (address.isUnresolved()) {
      throw new IOException("the host " + address.getHostString() + " is not known");
    }
    if (reach == Reach.LOOPBACK && !address.getAddress().isLoopbackAddress()) {
      throw new IOException(
          "without TLS the log does not "
              + verb
              + " "
              + address
              + ", which is outside this machine: give "
              + spelling.apply("log_tls_cert")
              + ", "
              + spelling.apply("log_tls_key")
              + " and "
              + spelling.apply("log_tls_ca")
              + ", or "
              + spelling.apply("log_insecure")
              + " if every host of the network is trusted");
    }
  }

  @Override
  public Socket dialed(Socket connected, Optional<MemberId> to) {
    return connected;
  }

  @Override
  public Socket accepted(Socket connected) {
    return connected;
  }

  @Override
  public void failed(Object whom, IOException failure) {
    if (failure instanceof TlsMismatchException mismatch) {
      mismatch.report(log, whom, spelling);
    }
  }

  @Override
  public Optional<Set<MemberId>> certified(Socket accepted) {
    return Optional.empty();
  }
}
