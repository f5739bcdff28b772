package io.registrar.spring.internal.forward;

import jakarta.servlet.AsyncEvent;
import jakarta.servlet.AsyncListener;
import jakarta.servlet.FilterChain;
import jakarta.servlet.ServletException;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Ensures that an admitted request leaves the {@link WriteGate} exactly once. An asynchronous
 * request also leaves on a timeout or error, because Tomcat may never report it complete if its
 * client has disconnected.
 */
final class Admission implements AsyncListener {
  private static final String ATTRIBUTE = Admission.class.getName();

  private final AtomicBoolean left = new AtomicBoolean();
  private final WriteGate gate;

  Admission(WriteGate gate) {
    this.gate = gate;
  }

  static void resume(HttpServletRequest request, HttpServletResponse response, FilterChain chain)
      throws ServletException, IOException {
    if (request.getAttribute(ATTRIBUTE) instanceof Admission admission) {
      admission.serve(request, response, chain);
    } else {
      chain.doFilter(request, response);
    }
  }

  void serve(HttpServletRequest request, HttpServletResponse response, FilterChain chain)
      throws ServletException, IOException {
    request.setAttribute(ATTRIBUTE, this);
    try {
      chain.doFilter(request, response);
    } finally {
      if (request.isAsyncStarted()) {
        request.getAsyncContext().addListener(this);
      } else {
        leave();
      }
    }
  }

  private void leave() {
    if (!left.getAndSet(true)) {
      gate.leave();
    }
  }

  @Override
  public void onComplete(AsyncEvent event) {
    leave();
  }

  @Override
  public void onTimeout(AsyncEvent event) {
    leave();
  }

  @Override
  public void onError(AsyncEvent event) {
    leave();
  }

  @Override
  public void onStartAsync(AsyncEvent event) {} // serve registers again
}
