package io.registrar.jdbc;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.Socket;
import java.net.StandardSocketOptions;
import java.util.Properties;
import org.junit.jupiter.api.Test;

/** TLS is told how long a closing may take; a plain one waits for nobody ({@code TlsTest} too). */
class EndableSocketsTest {
  @Test
  void lingerAppliesOnlyToTls() throws Exception {
    try (Socket socket = new EndableSockets(new Properties()).createSocket()) {
      assertThat(socket.getSoLinger()).isEqualTo(1);
      assertThat(socket.getOption(StandardSocketOptions.SO_LINGER)).as("the kernel's").isNegative();
    }
  }
}
