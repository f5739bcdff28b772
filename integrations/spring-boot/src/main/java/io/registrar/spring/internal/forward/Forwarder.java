package io.registrar.spring.internal.forward;

import io.registrar.spi.Candidate;
import io.registrar.spi.UnavailableException;
import io.registrar.spring.internal.OwnApplication;
import io.registrar.spring.internal.Problem;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Forwards a request to the leader. If there is none, it retries for a limited time. */
final class Forwarder {
  static final Problem NO_LEADER =
      Problem.unchanged(503, "No leader can take the request for now. Try again.");

  private static final Logger LOG = LoggerFactory.getLogger(Forwarder.class);
  private static final long PAUSE_MILLIS = 50;
  private static final Problem TOO_MANY =
      Problem.unchanged(
          503,
          "As many writes as registrar.forward.max-waiting allows wait for the leader. Try again.");

  private final LeaderAddress leader;
  private final LeaderConnections connections;
  private final WaitingWrites waiting;
  private final Duration hold;
  private final FailedForwards failed;
  private final OwnApplication application;

  Forwarder(
      LeaderAddress leader,
      LeaderConnections connections,
      WaitingWrites waiting,
      Duration hold,
      FailedForwards failed,
      OwnApplication application) {
    this.application = application;
    this.leader = leader;
    this.connections = connections;
    this.waiting = waiting;
    this.hold = hold;
    this.failed = failed;
  }

  /**
   * Forwards the request and sends the response, unless this instance becomes leader first.
   *
   * @param entersHere tries to admit the request locally, before each attempt to forward it
   * @return true if this instance now leads, and must serve the request
   */
  boolean forwardUnless(
      BooleanSupplier entersHere, ForwardedRequest request, HttpServletResponse response)
      throws IOException {
    try {
      if (!waiting.enter()) {
        TOO_MANY.send(response);
        return false;
      }
      try {
        return hold(entersHere, request, response);
      } finally {
        waiting.leave();
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      NO_LEADER.send(response);
      return false;
    }
  }

  private boolean hold(
      BooleanSupplier entersHere, ForwardedRequest request, HttpServletResponse response)
      throws IOException, InterruptedException {
    long begun = System.nanoTime();
    while (!entersHere.getAsBoolean()) {
      try {
        forward(request, response);
        return false;
      } catch (UnavailableException e) {
        if (System.nanoTime() - begun >= hold.toNanos()) {
          LOG.warn("{} found no leader: {}", request, e.getMessage());
          failed.note(request.host(), e);
          String detail =
              "No leader can take the request for now: " + e.getMessage() + ". Try again.";
          Problem.unchanged(503, detail).send(response);
          return false;
        }
        Thread.sleep(PAUSE_MILLIS);
      }
    }
    return true;
  }

  /**
   * @throws UnavailableException if nothing was sent or answered, so that it may be tried again
   */
  private void forward(ForwardedRequest request, HttpServletResponse response)
      throws UnavailableException, IOException {
    Candidate current = leader.leader();
    Optional<String> objection = application.objectionTo(current);
    if (objection.isPresent()) {
      Problem.unchanged(503, objection.get()).send(response);
      return;
    }
    URI address = LeaderAddress.of(current);
    Optional<Problem> refusal = request.refusal(address);
    if (refusal.isPresent()) {
      refusal.get().send(response);
      return;
    }
    try (LeaderConnection connection =
        connections.invitedBy(address, request.host(), request.contextPath())) {
      if (request.relay(connection, response)) {
        waiting.leaderAnswered();
        failed.passed(request.host());
      }
    }
  }
}
