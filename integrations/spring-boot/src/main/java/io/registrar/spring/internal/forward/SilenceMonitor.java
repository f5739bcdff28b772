package io.registrar.spring.internal.forward;

import io.registrar.internal.base.thread.Daemons;
import io.registrar.spi.UnavailableException;
import java.net.URI;
import java.time.Duration;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Aborts forwarded requests whose leader has timed out, or has been replaced and is hung. A former
 * leader that still answers a probe may finish its requests.
 */
final class SilenceMonitor implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(SilenceMonitor.class);
  private static final Duration LOOK = Duration.ofMillis(200);

  private final ScheduledExecutorService thread = Daemons.scheduler("registrar-forward-watch");
  private final LeaderConnections connections;
  private final LeaderAddress leader;
  private final Duration timeout;

  SilenceMonitor(LeaderConnections connections, LeaderAddress leader, Duration timeout) {
    this.connections = connections;
    this.leader = leader;
    this.timeout = timeout;
  }

  SilenceMonitor start() {
    thread.scheduleWithFixedDelay(this::look, 0, LOOK.toNanos(), TimeUnit.NANOSECONDS);
    return this;
  }

  private void look() {
    silentFor(timeout)
        .forEach(one -> one.giveUp("it was silent for longer than registrar.forward.timeout"));
    unfinished().map(LeaderConnection::leader).distinct().forEach(this::giveUpIfReplaced);
  }

  private void giveUpIfReplaced(URI former) {
    try {
      URI successor = leader.now();
      if (!successor.equals(former) && connections.isHung(former)) {
        unfinished()
            .filter(one -> one.leader().equals(former))
            .forEach(one -> one.giveUp(former + " is hung, and " + successor + " leads now"));
      }
    } catch (UnavailableException e) {
      LOG.debug("{} has no known successor", former, e);
    }
  }

  /** Returns the connections that send to the leader or wait for it. */
  private Stream<LeaderConnection> unfinished() {
    return Stream.concat(
        silentFor(LOOK), connections.inUse().stream().filter(LeaderConnection::isSending));
  }

  private Stream<LeaderConnection> silentFor(Duration least) {
    return connections.inUse().stream().filter(one -> one.silence().compareTo(least) >= 0);
  }

  @Override
  public void close() {
    thread.shutdownNow();
  }
}
