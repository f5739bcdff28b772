package io.registrar.jdbc.internal.postgres;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.InetAddress;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TcpEndpointsTest {
  /** Debian gives a machine's own name the address 127.0.1.1. */
  @ParameterizedTest
  @CsvSource({
    "127.0.0.1,127.0.0.1,false",
    "::1,::1,false",
    "127.0.0.1,127.0.1.1,false",
    "127.0.0.2,127.0.0.1,true"
  })
  void onlyAClientWithAnAddressOfItsOwnIsElsewhere(String client, String server, boolean elsewhere)
      throws Exception {
    TcpEndpoints route =
        new TcpEndpoints(InetAddress.getByName(client), InetAddress.getByName(server));
    assertThat(route.leavesItsMachine()).isEqualTo(elsewhere);
  }
}
