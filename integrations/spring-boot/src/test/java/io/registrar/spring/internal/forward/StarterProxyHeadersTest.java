package io.registrar.spring.internal.forward;

import static org.assertj.core.api.Assertions.assertThat;

import jakarta.servlet.Filter;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletRequestWrapper;
import java.time.Duration;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import org.apache.hc.core5.http.Header;
import org.apache.hc.core5.http.message.BasicClassicHttpRequest;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.context.support.GenericApplicationContext;
import org.springframework.mock.env.MockEnvironment;
import org.springframework.mock.web.MockFilterChain;
import org.springframework.mock.web.MockHttpServletRequest;
import org.springframework.mock.web.MockHttpServletResponse;

/**
 * A client gains no trust by going through a standby. The standby's guards and the leader's are
 * tried apart, since each side would hide a loss on the other.
 */
class StarterProxyHeadersTest {
  private static final String CLIENT = "192.0.2.7";
  private static final String ORIGIN = "Registrar-Origin";
  private static final String PLAIN = "http,false,shop,80,," + CLIENT;

  private final ProxyHeaders headers =
      new ProxyHeaders(
          new MockEnvironment()
              .withProperty("server.tomcat.remoteip.remote-ip-header", "Real-Ip")
              .withProperty("server.tomcat.remoteip.protocol-header", "Real-Scheme")
              .withProperty("server.tomcat.remoteip.host-header", "Real-Host")
              .withProperty("server.tomcat.remoteip.port-header", "Real-Port"));
  private final MockHttpServletRequest request = new MockHttpServletRequest("POST", "/");

  @BeforeEach
  void client() {
    request.addHeader("Host", "shop");
    request.setRemoteAddr(CLIENT);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "forwarded",
        "x-forwarded-host",
        "X-Forwarded-Proto",
        "real-scheme",
        "real-host",
        "real-port"
      })
  void theStandbyDropsWhatTomcatHasIgnored(String name) {
    request.addHeader(name, "claimed");
    request.setAttribute("org.apache.catalina.AccessLog.RemoteAddr", CLIENT);
    assertThat(sent(name, request)).isEmpty();
    assertThat(sent(name, believing("prefix"))).as("a filter believed another").isEmpty();
    var hiding =
        new HttpServletRequestWrapper(request) {
          @Override
          public String getHeader(String any) {
            return null;
          }
        };
    assertThat(sent(name, hiding)).as("a filter only hid it").isEmpty();

    request.setAttribute("org.apache.tomcat.request.forwarded", true);
    assertThat(sent(name, request)).containsExactly("claimed");
  }

  @ParameterizedTest
  @ValueSource(strings = {"x-forwarded-for", "real-ip"})
  void theStandbyHasTheLastWordOnTheClient(String name) {
    request.addHeader(name, "127.0.0.1");
    request.addHeader(ORIGIN, "*,*,*,*,*,*");

    assertThat(sent(name, believing("client"))).containsExactly("127.0.0.1, " + CLIENT);
    assertThat(sent(ORIGIN, request)).containsExactly(PLAIN);
  }

  @ParameterizedTest
  @ValueSource(strings = {"scheme", "secure", "host", "port", "prefix", "client"})
  void theLeaderBelievesOnlyWhatTheStandbyDid(String claim) throws Exception {
    request.addHeader("Forwarded", "claimed");

    assertThat(atTheLeader(believing(claim), believing(claim))).isEqualTo(200);
    assertThat(atTheLeader(believing(claim), request)).isEqualTo(200);
    assertThat(atTheLeader(request, believing(claim))).isEqualTo(421);
  }

  @ParameterizedTest
  @ValueSource(strings = {"scheme", "secure", "host", "port", "prefix", "client"})
  void theLeadersSecurityFiltersSeeOnlyWhatTheStandbyBelieved(String claim) throws Exception {
    request.addHeader("Forwarded", "claimed");
    HttpServletRequest believed = believing(claim);
    assertThat(beforeSecurity(request, believed)).as("a standby of 2.0.0").isEqualTo(200);

    ProxyHeaders.noteBeforeSecurity(believed);
    assertThat(beforeSecurity(believed, believed)).isEqualTo(200);
    assertThat(beforeSecurity(request, believed)).as("a later filter undoes it").isEqualTo(200);
    assertThat(atTheLeader(request, believed)).as("on the standby alone").isEqualTo(421);

    ProxyHeaders.noteBeforeSecurity(request);
    assertThat(beforeSecurity(request, request)).isEqualTo(200);
    assertThat(beforeSecurity(believed, believed)).as("a filter has moved").isEqualTo(200);
    assertThat(beforeSecurity(request, believed)).isEqualTo(421);
  }

  @Test
  void eitherTheSettingsOrTheConnectionShowTls() {
    var serving = new ProxyHeaders(new MockEnvironment().withProperty("server.ssl.bundle", "web"));
    assertThat(serving.cameOverTls(request)).isTrue();
    assertThat(headers.cameOverTls(believing("secure"))).isFalse();
    request.setAttribute("jakarta.servlet.request.cipher_suite", "TLS_AES_128_GCM_SHA256");
    assertThat(headers.cameOverTls(request)).isTrue();
  }

  private int atTheLeader(HttpServletRequest onStandby, HttpServletRequest onLeader)
      throws Exception {
    try (var context = new GenericApplicationContext()) {
      context.refresh();
      var gate = new WriteGate(() -> true, Duration.ZERO, Duration.ZERO);
      var last = new ForwardingFilter(gate, new ExemptPaths(List.of(), context), null, headers);
      return status(last, onStandby, onLeader);
    }
  }

  private int beforeSecurity(HttpServletRequest onStandby, HttpServletRequest onLeader)
      throws Exception {
    return status(new TrustFilter(headers), onStandby, onLeader);
  }

  private int status(Filter filter, HttpServletRequest onStandby, HttpServletRequest onLeader)
      throws Exception {
    List<String> told = sent(ORIGIN, onStandby);
    request.removeHeader(ORIGIN);
    request.addHeader(ORIGIN, told);
    request.addHeader(LeadQuestion.HEADER, LeadQuestion.FORWARDED);
    var response = new MockHttpServletResponse();
    var application = new MockFilterChain();
    filter.doFilter(onLeader, response, application);
    assertThat(application.getRequest() != null)
        .as("served")
        .isEqualTo(response.getStatus() == 200);
    return response.getStatus();
  }

  private List<String> sent(String name, HttpServletRequest filtered) {
    var toSend = new BasicClassicHttpRequest("POST", "/");
    Collections.list(request.getHeaderNames())
        .forEach(it -> toSend.addHeader(it, request.getHeader(it)));
    headers.adjust(toSend, request, filtered);
    return Arrays.stream(toSend.getHeaders(name)).map(Header::getValue).toList();
  }

  /** The request behind a filter that has taken one property from a proxy's header. */
  private HttpServletRequest believing(String claim) {
    return new HttpServletRequestWrapper(request) {
      @Override
      public String getScheme() {
        return claim.equals("scheme") ? "https" : super.getScheme();
      }

      @Override
      public boolean isSecure() {
        return claim.equals("secure");
      }

      @Override
      public String getServerName() {
        return claim.equals("host") ? "inner" : super.getServerName();
      }

      @Override
      public int getServerPort() {
        return claim.equals("port") ? 9443 : super.getServerPort();
      }

      @Override
      public String getContextPath() {
        return claim.equals("prefix") ? "/inner" : super.getContextPath();
      }

      @Override
      public String getRemoteAddr() {
        return claim.equals("client") ? "127.0.0.1" : CLIENT;
      }
    };
  }
}
