package io.registrar.internal.elector.crash;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.registrar.internal.base.thread.Daemons;
import io.registrar.spi.Candidate;
import io.registrar.spi.Election;
import io.registrar.spi.Leadership;
import io.registrar.spi.support.Deadline;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.NullSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the monitor against a fake leader port. */
class CrashMonitorTest implements Election {
  private static final int LONG_MILLIS = 30_000;
  private static final Candidate ANN = new Candidate("ann", "");

  private final BlockingQueue<String> deposed = new LinkedBlockingQueue<>();
  private final Semaphore errors = new Semaphore(0);
  private final Semaphore asked = new Semaphore(0);
  private volatile Optional<Candidate> elected = Optional.of(ANN);
  private volatile Optional<PortRecord> published = Optional.empty();
  private final CrashMonitor monitor = new CrashMonitor(() -> published, () -> Optional.of(this));
  private volatile Duration notice = Duration.ZERO;
  private ServerSocket port;
  private Thread thread;

  @BeforeEach
  void start() throws IOException {
    port = new ServerSocket(0, 50, InetAddress.getByName("127.0.0.1"));
    port.setSoTimeout(LONG_MILLIS);
    thread = Daemons.start("leader-crash-watch", monitor);
  }

  private void publish() {
    published = Optional.of(new PortRecord(1, "ann", "127.0.0.1:" + port.getLocalPort()));
  }

  @AfterEach
  void stop() throws Exception {
    monitor.stop();
    port.close();
    thread.join(LONG_MILLIS);
    assertThat(thread.isAlive()).isFalse();
  }

  @Test
  void goesOnAfterAnError() throws Exception {
    errors.release();
    publish();
    try (Socket held = greeted("first")) {
      port.close();
    }
    assertThat(deposed.poll(LONG_MILLIS, TimeUnit.MILLISECONDS)).isEqualTo("first");
  }

  @Test
  void deposesTheLeadershipThatItWasToldLast() throws Exception {
    publish();
    greeted("first").close();
    port.accept().close();
    try (Socket held = greeted("second")) {
      port.close();
    }
    assertThat(deposed.poll(LONG_MILLIS, TimeUnit.MILLISECONDS)).isEqualTo("second");
    assertThat(notice).as("the time in which a living leader renews").isEqualTo(Renewals.NOTICE);
  }

  @Test
  void hangsUpWhenAnotherLeads() throws Exception {
    publish();
    try (Socket held = greeted("first")) {
      port.close();
      published = Optional.empty();
      held.setSoTimeout(LONG_MILLIS);
      assertThat(held.getInputStream().read()).isEqualTo(-1);
    }
    stop();
    assertThat(deposed).isEmpty();
  }

  /** A restore, an import or a move copies the record together with that of the last leader. */
  @ParameterizedTest
  @NullSource
  @ValueSource(strings = "bob")
  @Tag("slow")
  void aCopiedRecordCountsOnlyOnceItsWriterIsElectedHere(@Nullable String leader) throws Exception {
    elected = Optional.ofNullable(leader).map(id -> new Candidate(id, ""));
    publish();
    port.setSoTimeout(10);
    Deadline deadline = Deadline.after(Duration.ofMillis(LONG_MILLIS));
    while (asked.availablePermits() < 2 && !deadline.hasPassed()) {
      assertThatThrownBy(port::accept).isInstanceOf(SocketTimeoutException.class);
    }

    elected = Optional.of(ANN);
    port.setSoTimeout(LONG_MILLIS);
    try (Socket held = greeted("here")) {
      port.close();
    }
    assertThat(deposed.poll(LONG_MILLIS, TimeUnit.MILLISECONDS)).isEqualTo("here");
  }

  private Socket greeted(String identity) throws IOException {
    Socket socket = port.accept();
    socket.getOutputStream().write(new PortGreeting("ann", identity).bytes());
    return socket;
  }

  @Override
  public boolean depose(String identity, Duration notice, Duration timeout) {
    this.notice = notice;
    return deposed.add(identity);
  }

  @Override
  public Optional<Leadership> campaign(Candidate candidate, Duration timeout) {
    return Optional.empty();
  }

  @Override
  public Optional<Candidate> leader(Duration timeout) {
    if (errors.tryAcquire()) {
      throw new NoClassDefFoundError("as the test asks");
    }
    asked.release();
    return elected;
  }
}
