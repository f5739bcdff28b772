package io.registrar.log.internal.transport.socket;

import io.registrar.internal.base.message.Causes;
import io.registrar.internal.base.message.ThrottledLog;
import io.registrar.internal.base.net.TlsMaterial;
import io.registrar.internal.base.net.WatchedFiles;
import io.registrar.log.net.Security;
import io.registrar.log.paxos.MemberId;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.cert.Certificate;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.UnaryOperator;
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

  private static final Duration EXPIRY_WARNING = Duration.ofDays(14);

  private final ThrottledLog log = NetworkMeter.newLog();
  private final Path certificate;
  private final UnaryOperator<String> spelling;
  private final WatchedFiles<TlsMaterial> files;
  private final Map<Socket, Verified> open = new ConcurrentHashMap<>();

  /** A connection, and the files that its peer was last checked against. */
  private record Verified(boolean dialed, X509Certificate[] peer, TlsMaterial against) {}

  /**
   * @param self the member id that the certificate must name; empty for a client
   */
  TlsTransport(Security.MutualTls paths, Optional<MemberId> self, UnaryOperator<String> spelling)
      throws IOException {
    this.spelling = spelling;
    this.certificate = paths.certificate();
    this.files =
        new WatchedFiles<>(
            List.of(certificate, paths.key(), paths.authority()), () -> read(paths, self));
  }

  private TlsMaterial read(Security.MutualTls paths, Optional<MemberId> self) throws IOException {
    TlsMaterial read = TlsMaterial.read(certificate, paths.key(), Optional.of(paths.authority()));
    if (read.until().isBefore(Instant.now().plus(EXPIRY_WARNING))) {
      log.warn(
          "expiry",
          "The certificate in {} has expired, or soon will: {}; put a new one into the file, which is"
              + " read again",
          certificate,
          describe(read));
    }
    if (self.isPresent() && !MemberNames.of(read.chain().get(0)).contains(self.get())) {
      throw new IOException(
          "the certificate in %s is not for member %s: check %s; if that is right, "
                  .formatted(certificate, self.get().value(), spelling.apply("log_replica_id"))
              + "it needs the DNS name %s among its subject alternative names"
                  .formatted(MemberNames.nameOf(self.get())));
    }
    return read;
  }

  private static String describe(TlsMaterial own) {
    return own.describe() + (own.until().isBefore(Instant.now()) ? ": IT HAS EXPIRED" : "");
  }

  @Override
  public void recheck() {
    open.keySet().removeIf(Socket::isClosed);
    open.replaceAll(this::recheck);
  }

  private Verified recheck(Socket raw, Verified before) {
    TlsMaterial now = files.current();
    try {
      if (now != before.against() && before.dialed()) {
        now.trust().checkServerTrusted(before.peer(), "UNKNOWN");
      } else if (now != before.against()) {
        now.trust().checkClientTrusted(before.peer(), "UNKNOWN");
      }
    } catch (CertificateException e) {
      log.warn(
          "revoked", "{} is no longer trusted: {}", raw.getRemoteSocketAddress(), e.toString());
      Connection.close(raw);
    }
    return new Verified(before.dialed(), before.peer(), now);
  }

  @Override
  public void close() {
    files.close();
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
    return Optional.of(files.current().until());
  }

  private static void checkResolved(InetSocketAddress address) throws IOException {
    if (address.isUnresolved()) {
      throw new IOException("the host " + address.getHostString() + " is not known");
    }
  }

  @Override
  public Socket dialed(Socket connected, Optional<MemberId> to) throws IOException {
    return secure(connected, to, true);
  }

  @Override
  public Socket accepted(Socket connected) throws IOException {
    return secure(connected, Optional.empty(), false);
  }

  private SSLSocket secure(Socket connected, Optional<MemberId> to, boolean dialed)
      throws IOException {
    TlsMaterial now = files.current();
    SSLSocketFactory factory;
    try {
      SSLContext context = SSLContext.getInstance(VERSIONS[0]);
      context.init(
          new KeyManager[] {new PresentedKey(now)},
          new TrustManager[] {new MemberTrust(now.trust(), to)},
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
    socket.setUseClientMode(dialed);
    socket.setNeedClientAuth(!dialed);
    try {
      socket.startHandshake();
    } catch (SSLException e) {
      throw TlsMismatchException.explain(e);
    }
    Certificate[] peer = socket.getSession().getPeerCertificates();
    open.put(
        connected,
        new Verified(dialed, Arrays.copyOf(peer, peer.length, X509Certificate[].class), now));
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
    if (failure instanceof TlsMismatchException mismatch) {
      mismatch.report(log, whom, spelling);
    }
    String why = Causes.message(failure);
    if (failure instanceof SSLException && why.contains(REFUSED_THERE)) {
      log.warn(
          "refused there",
          "{} rejects this member's certificate ({}): {} ({}). If it is an HTTP client, it needs"
              + " the HTTP port, not the log's port",
          whom,
          why,
          certificate,
          describe(files.current()));
    }
  }
}
