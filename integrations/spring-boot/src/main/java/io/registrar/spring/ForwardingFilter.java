package io.registrar.spring;

import io.registrar.leader.LeaderElector;
import io.registrar.spi.UnavailableException;
import jakarta.servlet.DispatcherType;
import jakarta.servlet.FilterChain;
import jakarta.servlet.ServletException;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.net.URI;
import java.net.URISyntaxException;
import java.time.Duration;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.web.filter.OncePerRequestFilter;

/** Serves a writing request here, passes it on to the leader, or holds it until there is one. */
final class ForwardingFilter extends OncePerRequestFilter {
  private static final Logger LOG = LoggerFactory.getLogger(ForwardingFilter.class);
  private static final long PAUSE_MILLIS = 50;
  private static final Problem NO_LEADER =
      Problem.unchanged(503, "No leader can take the request for now. Try again.");
  private static final Problem CERTIFICATE =
      Problem.unchanged(
          421, "A login by certificate cannot be passed on. Send the request to the leader.");
  private static final Problem PLAIN =
      Problem.unchanged(
          502, "The request came over TLS, but the leader's registrar.address is not https.");

  private final ObjectProvider<LeaderElector> elector;
  private final WriteGate gate;
  private final LeaderConnections connections;
  private final ExemptPaths exempt;
  private final Duration hold;
  private final boolean servesTls;

  ForwardingFilter(
      ObjectProvider<LeaderElector> elector,
      WriteGate gate,
      LeaderConnections connections,
      ExemptPaths exempt,
      Duration hold,
      boolean servesTls) {
    this.elector = elector;
    this.gate = gate;
    this.connections = connections;
    this.exempt = exempt;
    this.hold = hold;
    this.servesTls = servesTls;
  }

  @Override
  protected boolean shouldNotFilter(HttpServletRequest request) {
    return request.getDispatcherType() == DispatcherType.REQUEST && exempt.cover(request);
  }

  @Override
  protected boolean shouldNotFilterAsyncDispatch() {
    return false;
  }

  @Override
  protected void doFilterInternal(
      HttpServletRequest request, HttpServletResponse response, FilterChain chain)
      throws ServletException, IOException {
    if (request.getDispatcherType() == DispatcherType.ASYNC) {
      Admission.resume(request, response, chain);
      return;
    }
    boolean forwarded = request.getHeader(LeadQuestion.HEADER) != null;
    long begun = System.nanoTime();
    while (!(forwarded ? gate.enterInvited() : gate.enter())) {
      if (forwarded) { // one hop
        NO_LEADER.send(response);
        return;
      }
      try {
        forward(request, response);
        return;
      } catch (UnavailableException e) {
        if (System.nanoTime() - begun >= hold.toNanos() || !pause()) {
          LOG.warn(
              "{} {} found no leader: {}",
              request.getMethod(),
              request.getRequestURI(),
              e.getMessage());
          NO_LEADER.send(response);
          return;
        }
      }
    }
    new Admission(gate).serve(request, response, chain);
  }

  /**
   * @throws UnavailableException if nothing was sent or answered, so that it may be tried again
   */
  private void forward(HttpServletRequest request, HttpServletResponse response)
      throws UnavailableException, IOException {
    URI leader = leader();
    if (request.getAttribute("jakarta.servlet.request.X509Certificate") != null) {
      CERTIFICATE.send(response);
    } else if (cameOverTls(request) && !"https".equals(leader.getScheme())) {
      PLAIN.send(response);
    } else {
      ForwardedRequest passed = new ForwardedRequest(request);
      try (LeaderConnection connection = connections.invitedBy(leader, passed.contextPath())) {
        passed.relay(connection, response);
      }
    }
  }

  /** Not {@code isSecure}, which is also true behind a proxy that has ended TLS. */
  private boolean cameOverTls(HttpServletRequest request) {
    return servesTls || request.getAttribute("jakarta.servlet.request.cipher_suite") != null;
  }

  private URI leader() throws UnavailableException {
    String address =
        elector
            .getObject()
            .leader()
            .orElseThrow(() -> new UnavailableException("nobody else leads"))
            .address();
    try {
      URI leader = new URI(address);
      if (leader.getHost() == null || !address.matches("https?://.*")) {
        throw new URISyntaxException(address, "expected http://HOST:PORT or https://HOST:PORT");
      }
      return leader;
    } catch (URISyntaxException e) {
      throw new UnavailableException("check the leader's registrar.address: " + e.getMessage(), e);
    }
  }

  /** False if interrupted. */
  private static boolean pause() {
    try {
      Thread.sleep(PAUSE_MILLIS);
      return true;
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return false;
    }
  }
}
