package io.registrar.zookeeper;

import static io.registrar.zookeeper.Registries.TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.registrar.spi.Candidate;
import io.registrar.spi.Leadership;
import io.registrar.spi.Storage;
import io.registrar.spi.UnavailableException;
import io.registrar.spi.support.Deadline;
import io.registrar.tck.fault.TcpProxy;
import java.time.Duration;
import java.util.Map;
import org.apache.curator.test.TestingServer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;

/**
 * A storage works again after an outage of several sessions. Clients differ here: 3.8.0 never gives
 * up, and 3.9.3 gives up even before it has a session (ZOOKEEPER-4921).
 */
@Tag("long")
class LongOutageTest {
  private static final Candidate ANN = new Candidate("ann", "");
  private static final Duration SESSION = Duration.ofSeconds(4);

  @Test
  void serverThatWasDown() throws Throwable {
    try (TestingServer server = new TestingServer()) {
      leadsAgain(server.getPort(), server::stop, server::restart);
    }
  }

  @Test
  void serverThatWasSilent() throws Throwable {
    try (TestingServer server = new TestingServer();
        TcpProxy proxy = LostResponsesTest.proxyTo(server)) {
      leadsAgain(proxy.address().getPort(), proxy::partition, proxy::heal);
    }
  }

  private static void leadsAgain(int port, Executable begin, Executable end) throws Throwable {
    Map<String, String> options = Map.of("zk_session_timeout", SESSION.toSeconds() + "secs");
    try (Storage storage = Registries.open("zk://127.0.0.1:" + port + "/outage", options)) {
      Leadership first = storage.election().campaign(ANN, TIMEOUT).orElseThrow();
      Registries.commit(Registries.lead(storage), "before", "1");

      begin.execute();
      assertThat(first.awaitEnd(TIMEOUT)).isTrue();
      for (Deadline outage = Deadline.after(SESSION.multipliedBy(5)); !outage.hasPassed(); ) {
        assertThatThrownBy(() -> storage.read(SESSION)).isInstanceOf(UnavailableException.class);
      }
      end.execute();

      assertThat(Registries.read(storage)).containsOnlyKeys("before");
      assertThat(storage.election().campaign(ANN, TIMEOUT)).isPresent();
      Registries.commit(Registries.lead(storage), "after", "2");
      assertThat(Registries.read(storage)).containsOnlyKeys("before", "after");
    }
  }
}
