package io.registrar.spring.internal.forward;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.registrar.fixture.net.FreePorts;
import io.registrar.leader.LeaderElector;
import io.registrar.memory.SharedMemory;
import io.registrar.spi.UnavailableException;
import io.registrar.spring.internal.OwnApplication;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.beans.factory.support.StaticListableBeanFactory;
import org.springframework.mock.env.MockEnvironment;
import org.springframework.mock.web.MockHttpServletRequest;
import org.springframework.mock.web.MockHttpServletResponse;

class StarterOtherLeaderTest {
  @TempDir private Path work;
  private final SharedMemory memory = new SharedMemory();

  @Test
  void aRequestIsNotOfferedToAnotherApplication() throws Exception {
    try (LeaderElector leader = start("orders")) {
      await().atMost(Duration.ofMinutes(1)).until(() -> leader.registrar().isPresent());
      try (LeaderElector standby = start("billing")) {
        await()
            .atMost(Duration.ofMinutes(1))
            .ignoreException(UnavailableException.class)
            .until(() -> standby.leader().isPresent());
        var beans = new StaticListableBeanFactory(Map.of("elector", standby));
        // It has no connections, so an attempt to forward fails the test.
        var forwarder =
            new Forwarder(
                new LeaderAddress(beans.getBeanProvider(LeaderElector.class)),
                null,
                new WaitingWrites(1),
                Duration.ofMinutes(1),
                new FailedForwards(),
                new OwnApplication("billing", true));
        var request = new MockHttpServletRequest("POST", "/");
        var response = new MockHttpServletResponse();
        var arrival =
            Arrival.of(request, response, new BodyBudget(BodyBudget.defaultLimit()), Set.of());

        forwarder.forwardUnless(
            () -> false,
            new ForwardedRequest(arrival, request, new ProxyHeaders(new MockEnvironment())),
            response);

        assertThat(response.getStatus()).isEqualTo(503);
        assertThat(response.getContentAsString()).contains("belongs to 'orders'");
      }
    }
  }

  private LeaderElector start(String application) {
    return LeaderElector.on("memory", work.resolve(application), memory::open)
        .application(application)
        .address("http://127.0.0.1:" + FreePorts.next())
        .start();
  }
}
