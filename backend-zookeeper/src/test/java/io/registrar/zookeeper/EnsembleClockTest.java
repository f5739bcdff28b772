package io.registrar.zookeeper;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.Inet4Address;
import java.net.NetworkInterface;
import java.net.SocketException;
import org.junit.jupiter.api.Test;

/** Only addresses are compared; nothing is sent. */
class EnsembleClockTest {
  @Test
  void aServerAtAnyAddressOfThisMachineIsLocal() throws SocketException {
    assertThat(
            NetworkInterface.networkInterfaces()
                .flatMap(NetworkInterface::inetAddresses)
                .filter(Inet4Address.class::isInstance))
        .isNotEmpty()
        .allMatch(own -> EnsembleClock.isLocal(own.getHostAddress() + ":2181"));
    assertThat(EnsembleClock.isLocal("LOCALHOST")).isTrue();
    assertThat(EnsembleClock.isLocal("[::1]:2181")).isTrue();
    assertThat(EnsembleClock.isLocal("203.0.113.7:2181")).isFalse();
  }
}
