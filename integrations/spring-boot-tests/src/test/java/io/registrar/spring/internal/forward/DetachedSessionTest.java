package io.registrar.spring.internal.forward;

import static org.assertj.core.api.Assertions.assertThatNoException;

import jakarta.servlet.FilterChain;
import jakarta.servlet.http.Cookie;
import jakarta.servlet.http.HttpServletRequest;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.springframework.mock.web.MockHttpServletRequest;
import org.springframework.mock.web.MockHttpServletResponse;
import org.springframework.session.MapSession;
import org.springframework.session.MapSessionRepository;
import org.springframework.session.web.http.SessionRepositoryFilter;

class DetachedSessionTest {
  @Test
  void aStoreThatIsDownDoesNotFailTheRequest() {
    var filter =
        new SessionRepositoryFilter<>(
            new MapSessionRepository(Map.of()) {
              @Override
              public MapSession findById(String id) {
                throw new IllegalStateException("the store is down");
              }
            });
    var request = new MockHttpServletRequest();
    request.setCookies(new Cookie("SESSION", "YQ=="));
    FilterChain forward =
        (filtered, response) -> DetachedSession.detachFrom((HttpServletRequest) filtered);
    assertThatNoException()
        .isThrownBy(() -> filter.doFilter(request, new MockHttpServletResponse(), forward));
  }
}
