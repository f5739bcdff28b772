package io.registrar.log.internal.transport.socket;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchIOException;

import io.registrar.log.internal.transport.TestPeer;
import io.registrar.log.net.Security;
import io.registrar.log.node.LogOptions;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Asks only for the verdicts, so that a lost check neither dials nor opens anything. */
class PlainTransportTest {
  @ParameterizedTest
  @CsvSource({
    "127.0.0.1, true",
    "127.1.2.3, true",
    "::1, true",
    "0.0.0.0, false",
    "::, false",
    "10.0.0.1, false",
    "169.254.0.1, false",
    "192.0.2.1, false",
    "2001:db8::1, false"
  })
  void onlyLoopbackIsAllowedUnlessTheNetworkIsTrusted(String host, boolean loopback)
      throws IOException {
    InetSocketAddress address = new InetSocketAddress(host, 1);

    assertThat(verdicts(new Security.LoopbackOnly(), address)).containsOnly(loopback);
    assertThat(verdicts(new Security.Insecure(), address)).containsOnly(true);
  }

  @Test
  void loopbackIsTheDefault() {
    assertThat(
            List.of(TestPeer.options(1, 0).security(), LogOptions.alone(Path.of("log")).security()))
        .containsOnly(new Security.LoopbackOnly());
  }

  @Test
  void otherSettingsKeepTheSecurity() {
    Security tls = new Security.MutualTls(Path.of("cert"), Path.of("key"), Path.of("ca"));
    NetworkOptions options =
        TestPeer.options(1, 0)
            .withSecurity(tls)
            .withTiming(NetworkTiming.DEFAULT)
            .withSpelling(NetworkOptions.FLAGS);

    assertThat(options.security()).isEqualTo(tls);
  }

  /** The check of the address is worth nothing if the port listens at a wider one. */
  @Test
  void aMemberListensAtTheAddressThatWasChecked() throws IOException {
    try (TestPeer member = TestPeer.start(1)) {
      assertThat(member.address().getAddress()).isEqualTo(TestPeer.loopback(0).getAddress());
    }
  }

  private static List<Boolean> verdicts(Security security, InetSocketAddress address)
      throws IOException {
    Transport transport = Transport.of(security, Optional.empty(), NetworkOptions.FLAGS);
    Connector connector = new Connector(transport, NetworkTiming.DEFAULT);
    return List.of(
        catchIOException(() -> transport.checkListen(address)) == null,
        catchIOException(() -> connector.allowed(address)) == null,
        catchIOException(() -> connector.resolve(address, 0)) == null);
  }
}
