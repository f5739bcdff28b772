package io.registrar.log.internal.transport.socket;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchIOException;

import io.registrar.fixture.tls.CertificateAuthority;
import io.registrar.fixture.tls.CertificateAuthority.Issued;
import io.registrar.internal.base.net.TlsMaterial;
import io.registrar.log.net.Security;
import io.registrar.log.paxos.MemberId;
import io.registrar.tck.fault.Deadline;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.SSLSocketFactory;
import javax.net.ssl.TrustManager;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Each check of a handshake alone: the other side is a plain TLS socket that has no objection. */
@Tag("slow")
class TlsTransportTest {
  private static final Optional<MemberId> SECOND = Optional.of(new MemberId(2));
  private static final Map<String, Issued> SHOWN = new HashMap<>();

  @TempDir private static Path directory;
  private static Issued own;
  @AutoClose private static Transport transport;

  private interface Handshake {
    Socket over(Socket plain) throws IOException;
  }

  @BeforeAll
  static void issue() throws Exception {
    CertificateAuthority ours = new CertificateAuthority(directory.resolve("ours"));
    own = ours.issue("own", "member-1");
    SHOWN.put("second", ours.issue("second", "member-2"));
    SHOWN.put("third", ours.issue("third", "member-3"));
    SHOWN.put(
        "similar",
        ours.issue("member-2", "member-2.example", "a-member-2", "member-02", "member-65538"));
    SHOWN.put("expired", ours.issue("expired", "CN=expired", Instant.EPOCH, "member-2"));
    SHOWN.put(
        "foreign",
        new CertificateAuthority(directory.resolve("other")).issue("foreign", "member-2"));
    transport =
        Transport.of(
            new Security.MutualTls(own.certificate(), own.key(), own.authority()),
            Optional.of(new MemberId(1)),
            NetworkOptions.FLAGS);
  }

  @ParameterizedTest
  @CsvSource({
    "second,  TLSv1.3, true,  true,  true",
    "third,   TLSv1.3, true,  true,  false",
    "similar, TLSv1.3, true,  false, false",
    "expired, TLSv1.3, false, false, false",
    "foreign, TLSv1.3, false, false, false",
    "nothing, TLSv1.3, false, false, false",
    "second,  TLSv1.2, false, false, false"
  })
  void aPeerIsTakenOnlyForWhatItProves(
      String shown, String version, boolean mayCall, boolean isAMember, boolean isTheSecond)
      throws Exception {
    SSLSocketFactory peer = showing(SHOWN.get(shown));
    Handshake calls =
        plain -> shake(peer.createSocket(plain, null, plain.getPort(), true), version);
    Handshake answers = plain -> shake(peer.createSocket(plain, null, true), version);

    assertThat(succeeds(transport::accepted, calls)).as("may call").isEqualTo(mayCall);
    assertThat(succeeds(plain -> transport.dialed(plain, Optional.empty()), answers))
        .as("is a member")
        .isEqualTo(isAMember);
    assertThat(succeeds(plain -> transport.dialed(plain, SECOND), answers))
        .as("is the second")
        .isEqualTo(isTheSecond);
  }

  @Test
  void connectionsOfBothDirectionsEndWithTheirAuthority() throws Exception {
    Path authority = Files.copy(own.authority(), directory.resolve("replaced"));
    Transport changing =
        Transport.of(
            new Security.MutualTls(own.certificate(), own.key(), authority),
            Optional.empty(),
            NetworkOptions.FLAGS);
    try (ServerSocket port = listen();
        Socket near = dial(port);
        Socket far = port.accept()) {
      Future<Socket> accepting = begin(changing::accepted, far);
      changing.dialed(near, Optional.empty());
      accepting.get();
      changing.recheck();
      assertThat(List.of(near, far)).noneMatch(Socket::isClosed);

      Files.copy(SHOWN.get("foreign").authority(), authority, StandardCopyOption.REPLACE_EXISTING);

      Deadline.after(Duration.ofSeconds(30))
          .await(
              "both ends are closed",
              () -> {
                changing.recheck();
                return near.isClosed() && far.isClosed();
              });
    } finally {
      changing.close();
    }
  }

  private static SSLSocketFactory showing(Issued files) throws Exception {
    KeyManager[] keys =
        files == null
            ? null
            : new KeyManager[] {
              new PresentedKey(TlsMaterial.read(files.certificate(), files.key(), Optional.empty()))
            };
    TrustManager trust =
        TlsMaterial.read(own.certificate(), own.key(), Optional.of(own.authority())).trust();
    SSLContext context = SSLContext.getInstance("TLS");
    context.init(keys, new TrustManager[] {trust}, null);
    return context.getSocketFactory();
  }

  private static Socket shake(Socket layered, String version) throws IOException {
    SSLSocket socket = (SSLSocket) layered;
    socket.setEnabledProtocols(new String[] {version});
    socket.startHandshake();
    return socket;
  }

  private static boolean succeeds(Handshake ours, Handshake theirs) throws IOException {
    try (ServerSocket port = listen();
        Socket near = dial(port);
        Socket far = port.accept()) {
      far.setTcpNoDelay(true);
      near.setTcpNoDelay(true);
      begin(theirs, far); // ends with its socket, and only our verdict counts
      return catchIOException(() -> ours.over(near)) == null;
    }
  }

  private static Future<Socket> begin(Handshake handshake, Socket plain) {
    FutureTask<Socket> task = new FutureTask<>(() -> handshake.over(plain));
    new Thread(task, "other side").start();
    return task;
  }

  private static ServerSocket listen() throws IOException {
    return new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
  }

  private static Socket dial(ServerSocket port) throws IOException {
    return new Socket(port.getInetAddress(), port.getLocalPort());
  }
}
