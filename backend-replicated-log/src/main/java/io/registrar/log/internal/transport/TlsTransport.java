package io.registrar.log.internal.transport;

import io.registrar.log.paxos.MemberId;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.Optional;
import java.util.Set;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.SSLSocketFactory;
import javax.net.ssl.TrustManager;

/**
 * Mutual TLS 1.3 from the JDK. Each connection has its own context, which prevents session
 * resumption, so every certificate is checked against the current CA.
 */
final class TlsTransport implements Transport {
  private static final String[] VERSIONS = {"TLSv1.3"};

  /** The JDK's message when the peer aborts a handshake. */
  private static final String REFUSED_THERE = "Received fatal alert";

  private final ThrottledLog log = new ThrottledLog();
  private final PemFiles files;
  private final ReloadingKey key;

  TlsTransport(PemFiles files) {
    this.files = files;
    this.key = new ReloadingKey(files::current);
  }

  @Override
  public void checkListen(InetSocketAddress address) throws IOException {
    checkResolved(address);
  }

  @Override
  public void checkDial(InetSocketAddress address) throws IOException {
    checkResolved(address);
  }

  @Override
  public Optional<Instant> validUntil() {
    return Optional.of(files.current().chain().get(0).getNotAfter().toInstant());
  }

  private static void checkResolved(InetSocketAddress address) throws IOException {
    if (address.isUnresolved()) {
      throw new IOException("the host " + address.getHostString() + " is not known");
    }
  }

  @Override
  public Socket dialed(Socket connected, Optional<MemberId> to) throws IOException {
    SSLSocket socket = over(connected, to);
    socket.setUseClientMode(true);
    socket.startHandshake();
    return socket;
  }

  @Override
  public Socket accepted(Socket connected) throws IOException {
    SSLSocket socket = over(connected, Optional.empty());
    socket.setUseClientMode(false);
    socket.setNeedClientAuth(true);
    socket.startHandshake();
    return socket;
  }

  private SSLSocket over(Socket connected, Optional<MemberId> to) throws IOException {
    SSLSocketFactory factory;
    try {
      SSLContext context = SSLContext.getInstance(VERSIONS[0]);
      context.init(
          new KeyManager[] {key},
          new TrustManager[] {new ReloadingTrust(files::current, to)},
          null);
      factory = context.getSocketFactory();
    } catch (GeneralSecurityException e) {
      throw new IOException("this Java has no " + VERSIONS[0], e);
    }
    SSLSocket socket =
        (SSLSocket)
            factory.createSocket(
                connected, connected.getInetAddress().getHostAddress(), connected.getPort(), true);
    socket.setEnabledProtocols(VERSIONS);
    return socket;
  }

  @Override
  public Optional<Set<MemberId>> certified(Socket accepted) throws IOException {
    if (accepted instanceof SSLSocket socket
        && socket.getSession().getPeerCertificates()[0] instanceof X509Certificate shown) {
      return Optional.of(MemberNames.of(shown));
    }
    throw new IOException("it presented no certificate");
  }

  /** With TLS 1.3, the dialing side learns of a rejected certificate only when it reads. */
  @Override
  public void failed(Object whom, IOException failure) {
    String why = String.valueOf(failure.getMessage());
    if (failure instanceof SSLException && why.contains(REFUSED_THERE)) {
      log.warn(
          "refused there",
          "{} rejects this member's certificate ({}): {}",
          whom,
          why,
          files.describe(Instant.now()));
    }
  }
}
