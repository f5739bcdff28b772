package io.registrar.cluster;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.net.HttpURLConnection;
import java.net.URI;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A worker of the example scheduler. It renews its lease each second, and never stops trying. */
final class LeasingWorker implements Runnable {
  private static final Pattern LEASE = Pattern.compile("job=([\\w-]+), worker=\\w+, token=(\\d+)");

  final CompletableFuture<String> job = new CompletableFuture<>();
  private final String name;
  private final List<Integer> ports;
  private final CountDownLatch dead = new CountDownLatch(1);
  private volatile long token;
  private volatile String lost = "";
  private volatile long renewedAt;
  private int at;

  LeasingWorker(String name, List<Integer> ports) {
    this.name = name;
    this.ports = ports;
  }

  @Override
  public void run() {
    try {
      while (!dead.await(step() ? 1_000 : 200, TimeUnit.MILLISECONDS)) {
        if (!lost.isEmpty()) {
          return;
        }
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private boolean step() {
    long asked = System.nanoTime();
    boolean first = !job.isDone();
    String command = first ? "lease " + name : "renew " + job.join() + " " + token;
    Optional<String> answer = ask(ports.get(at), command, first ? 30_000 : 1_000);
    if (answer.isEmpty()) {
      at = (at + 1) % ports.size();
      return false;
    }
    Matcher lease = LEASE.matcher(answer.get());
    if (lease.find()) {
      token = Long.parseLong(lease.group(2));
      renewedAt = asked;
      job.complete(lease.group(1));
    } else if (!first) {
      lost = name + ": " + answer.get();
    }
    return true;
  }

  /** Empty if that master does not lead, or does not answer in time. */
  static Optional<String> ask(int port, String command, int millis) {
    try {
      var call =
          (HttpURLConnection) URI.create("http://127.0.0.1:" + port).toURL().openConnection();
      call.setConnectTimeout(1_000);
      call.setReadTimeout(millis);
      call.setDoOutput(true);
      call.getOutputStream().write(command.getBytes(UTF_8));
      try (InputStream answer = call.getInputStream()) {
        return Optional.of(new String(answer.readAllBytes(), UTF_8));
      }
    } catch (IOException e) {
      return Optional.empty();
    }
  }

  long token() {
    return token;
  }

  /** Why it has lost its job; empty while it has not. */
  String lost() {
    return lost;
  }

  boolean hasRenewedSince(long nanos) {
    return renewedAt - nanos > 0;
  }

  void die() {
    dead.countDown();
  }
}
