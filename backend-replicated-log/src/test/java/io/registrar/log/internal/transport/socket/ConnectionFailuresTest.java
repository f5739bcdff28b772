package io.registrar.log.internal.transport.socket;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import java.io.IOException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.NoRouteToHostException;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ConnectionFailuresTest {
  private static final Duration AT_ONCE = Duration.ofMillis(2);

  @ParameterizedTest
  @ValueSource(strings = {"Connection refused", "Verbindungsaufbau abgelehnt", "تم رفض الاتصال"})
  void connectionRefusedIsRecognizedInEveryLocale(String said) {
    assertThat(ConnectionFailures.isRefused(new ConnectException(said), AT_ONCE)).isTrue();
  }

  @Test
  void systemTimeoutIsNotARefusal() {
    IOException timedOut = new ConnectException("Connection timed out");

    assertThat(ConnectionFailures.isRefused(timedOut, Duration.ofSeconds(1))).isFalse();
    assertThat(
            ConnectionFailures.isRefused(new SocketTimeoutException("Connect timed out"), AT_ONCE))
        .isFalse();
    assertThat(
            ConnectionFailures.isRefused(new NoRouteToHostException("Host unreachable"), AT_ONCE))
        .isFalse();
  }

  @Test
  void aPortAtWhichNobodyListensRefuses() throws IOException {
    try (Socket bound = new Socket();
        Socket connector = new Socket()) {
      bound.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));

      IOException failure =
          catchThrowableOfType(
              IOException.class, () -> connector.connect(bound.getLocalSocketAddress(), 5_000));

      assertThat(ConnectionFailures.isRefused(failure, AT_ONCE)).isTrue();
    }
  }
}
