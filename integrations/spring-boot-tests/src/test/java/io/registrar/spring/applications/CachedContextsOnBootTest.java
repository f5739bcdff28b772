package io.registrar.spring.applications;

import static org.assertj.core.api.Assertions.assertThat;
import static org.springframework.boot.test.context.SpringBootTest.WebEnvironment.NONE;

import io.registrar.fixture.net.FreePorts;
import io.registrar.fixture.net.Requests;
import io.registrar.leader.LeaderElector;
import java.net.URI;
import java.util.HashSet;
import java.util.Set;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.test.context.DynamicPropertyRegistry;
import org.springframework.test.context.DynamicPropertySource;
import org.springframework.test.context.TestPropertySource;

/** The test framework keeps the first context open, with its admin port, while the second runs. */
class CachedContextsOnBootTest {
  private static final int PORT = FreePorts.next();
  private static final Set<LeaderElector> ELECTORS = new HashSet<>();

  @SpringBootTest(classes = WithoutDatabase.class, webEnvironment = NONE)
  abstract static class OnOnePort {
    @DynamicPropertySource
    static void adminPort(DynamicPropertyRegistry properties) {
      properties.add("registrar.admin.port", () -> PORT);
    }

    @Test
    void startsBesideTheOther(@Autowired LeaderElector elector) throws Exception {
      assertThat(ELECTORS.add(elector)).as("the context is a new one").isTrue();
      assertThat(ELECTORS).allMatch(each -> each.registrar().isPresent());
      assertThat(Requests.status("GET", URI.create("http://127.0.0.1:" + PORT + "/metrics")))
          .isEqualTo(200);
    }
  }

  @Nested
  @TestPropertySource(properties = "registrar.name=one")
  class One extends OnOnePort {}

  @Nested
  @TestPropertySource(properties = "registrar.name=other")
  class Other extends OnOnePort {}
}
