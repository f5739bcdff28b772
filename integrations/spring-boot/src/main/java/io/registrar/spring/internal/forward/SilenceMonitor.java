package io.registrar.spring.internal.forward;

import io.registrar.spi.UnavailableException;
import java.net.URI;
import java.time.Duration;
import java.util.concurrent.Executors;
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

  private final ScheduledExecutorService thread =
      Executors.newSingleThreadScheduledExecutor(SilenceMonitor::daemon);
  private final LeaderConnections connections;
  private final LeaderAddress leader;
  private final Duration timeout;

  SilenceMonitor(LeaderConnections connections, LeaderAddress leader, Duration timeout) {
    this.connections = connections;
    this.leader = leader;
    this.timeout = timeout;
  }

  @SuppressWarnings("FutureReturnValueIgnored") // each look handles its own failure
  SilenceMonitor start() {
    long every = LOOK.toMillis();
    thread.scheduleWithFixedDelay(this::look, every, every, TimeUnit.MILLISECONDS);
    return this;
  }

  private void look() {
    try {
      silentFor(timeout)
          .forEach(one -> one.giveUp("it was silent for longer than registrar.forward.timeout"));
      unfinished().map(LeaderConnection::leader).distinct().forEach(this::giveUpIfReplaced);
    } catch (RuntimeException e) {
      LOG.warn("could not check the requests that wait for the leader", e);
    }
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

  private static Thread daemon(Runnable task) {
    Thread thread = new Thread(task, "registrar-forward-watch");
    thread.setDaemon(true);
    return thread;
  }

  @Override
  public void close() {
    thread.shutdownNow();
  }
}
