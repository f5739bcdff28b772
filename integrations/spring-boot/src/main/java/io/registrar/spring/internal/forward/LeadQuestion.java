package io.registrar.spring.internal.forward;

import jakarta.servlet.FilterChain;
import jakarta.servlet.ServletException;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import org.springframework.web.filter.OncePerRequestFilter;

/**
 * Answers the preflight request by which a standby asks whether to forward a write here. It uses
 * the write's connection, and so detects a dead connection or a paused, deposed or stopping leader
 * while a retry is still safe.
 *
 * <p>Instances of different versions talk to each other, so the header and its values must stay.
 */
final class LeadQuestion extends OncePerRequestFilter {
  static final String HEADER = "Registrar-Forward";
  static final String ASK = "ask";
  static final String SEND = "send";
  static final String FORWARDED = "forwarded";

  private final WriteGate gate;

  LeadQuestion(WriteGate gate) {
    this.gate = gate;
  }

  static boolean wasForwarded(HttpServletRequest request) {
    return FORWARDED.equals(request.getHeader(HEADER));
  }

  @Override
  protected void doFilterInternal(
      HttpServletRequest request, HttpServletResponse response, FilterChain chain)
      throws ServletException, IOException {
    if (request.getMethod().equals("OPTIONS") && ASK.equals(request.getHeader(HEADER))) {
      response.setStatus(HttpServletResponse.SC_NO_CONTENT);
      response.setHeader(HEADER, gate.invite() ? SEND : "wait");
    } else {
      chain.doFilter(request, response);
    }
  }
}
