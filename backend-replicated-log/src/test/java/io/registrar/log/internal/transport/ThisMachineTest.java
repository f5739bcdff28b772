package io.registrar.log.internal.transport;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.registrar.internal.base.net.ThisMachine;
import io.registrar.log.internal.transport.socket.NetworkOptions;
import io.registrar.log.net.Security;
import io.registrar.log.paxos.MemberId;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.NetworkInterface;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Which addresses this machine lacks. No test here sends a packet. */
class ThisMachineTest {
  @Test
  void itHasItsInterfacesAllOfLoopbackAndTheWildcards() throws IOException {
    assertThat(NetworkInterface.networkInterfaces().flatMap(NetworkInterface::inetAddresses))
        .noneMatch(ThisMachine::lacks);
    for (String number : List.of("127.0.1.1", "0.0.0.0", "::")) {
      assertThat(InetAddress.getAllByName(number)).noneMatch(ThisMachine::lacks);
    }
  }

  @Test
  void listeningAtAnAddressThatItLacksNamesTheOption() {
    for (String number : List.of("203.0.113.77", "2001:db8::77")) {
      NetworkOptions options =
          NetworkOptions.of(new MemberId(1), new InetSocketAddress(number, 0))
              .withSecurity(new Security.Insecure())
              .withSpelling(name -> "<" + name + ">");
      Throwable failure = catchThrowable(() -> TestPeer.start(options, Optional.empty()).close());
      assumeTrue(failure != null, "this system binds any address (ip_nonlocal_bind)");
      assertThat(failure)
          .isInstanceOf(IOException.class)
          .hasMessageContainingAll(options.listen().toString(), "no interface", "<log_listen>");
    }
  }
}
