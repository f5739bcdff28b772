package io.registrar.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.registrar.tck.fault.Deadline;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicLong;

/** A client that writes every 10 ms and measures the time between acknowledgements. */
final class WriteGapProbe implements AutoCloseable {
  private static final long PERIOD_MILLIS = 10;
  private static final int SETTLING_WRITES = 100;

  private final String master;
  private final HttpClient http =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
  private final AtomicLong acknowledged = new AtomicLong();
  private final AtomicLong longestNanos = new AtomicLong();
  private final FutureTask<Long> writer = new FutureTask<>(this::write);
  private volatile boolean closed;

  WriteGapProbe(String master) {
    this.master = master;
    new Thread(writer, "write-gap-probe").start();
  }

  /** Waits for some more writes, and returns the longest gap since the previous call. */
  Duration takeLongestGap() throws Exception {
    long enough = acknowledged.get() + SETTLING_WRITES;
    Deadline.after(Duration.ofMinutes(2))
        .await("writes are acknowledged", () -> acknowledged.get() >= enough || writer.isDone());
    if (writer.isDone()) {
      writer.get();
    }
    return Duration.ofNanos(longestNanos.getAndSet(0));
  }

  private long write() throws IOException, InterruptedException {
    long last = System.nanoTime();
    while (!closed) {
      HttpRequest request =
          HttpRequest.newBuilder(URI.create(master + "/agents/probe-" + acknowledged))
              .timeout(Duration.ofMinutes(1))
              .PUT(BodyPublishers.ofString("{\"hostname\":\"probe\",\"port\":5051}"))
              .build();
      HttpResponse<String> response = http.send(request, BodyHandlers.ofString());
      assertThat(response.statusCode()).as(response.body()).isIn(201, 503);
      if (response.statusCode() == 201) {
        long now = System.nanoTime();
        longestNanos.accumulateAndGet(now - last, Math::max);
        last = now;
        acknowledged.incrementAndGet();
      }
      Thread.sleep(PERIOD_MILLIS);
    }
    return acknowledged.get();
  }

  @Override
  public void close() throws ExecutionException, InterruptedException {
    closed = true;
    writer.get();
  }
}
