package io.registrar.tck.network;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import org.junit.jupiter.api.Test;

class FullBacklogTest {
  @Test
  void aFillerThatWasRefusedCostsNoClientItsConnection() throws Exception {
    try (Socket notListening = new Socket();
        Socket client = new Socket();
        BacklogFillers backlog = new BacklogFillers()) {
      notListening.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
      backlog.add(1, (InetSocketAddress) notListening.getLocalSocketAddress());

      assertThat(backlog.discard(client)).isFalse();
      assertThat(client.isClosed()).isFalse();
    }
  }
}
