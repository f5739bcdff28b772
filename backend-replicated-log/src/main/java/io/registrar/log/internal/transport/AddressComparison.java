package io.registrar.log.internal.transport;

import io.registrar.log.internal.transport.socket.ConnectionThreads;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.regex.Pattern;

/** Compares addresses that may be written differently on two machines. Thread-safe. */
final class AddressComparison {
  /** A look-up cannot be interrupted, so this bounds the threads that a hung resolver holds. */
  private static final int MAX_LOOK_UPS = 64;

  private static final Pattern IPV4 =
      Pattern.compile("((25[0-5]|2[0-4]\\d|1?\\d?\\d)\\.){3}(25[0-5]|2[0-4]\\d|1?\\d?\\d)");

  /** As {@link InetAddress#getAllByName}; may block. */
  interface Resolver {
    InetAddress[] resolve(String host) throws UnknownHostException;
  }

  record Pair(InetSocketAddress ours, InetSocketAddress theirs) {}

  private final Resolver resolver;
  private final ConnectionThreads threads;
  private final Duration patience;
  private final Map<String, CompletableFuture<List<InetAddress>>> running =
      new ConcurrentHashMap<>();

  AddressComparison(Resolver resolver, ConnectionThreads threads, Duration patience) {
    this.resolver = resolver;
    this.threads = threads;
    this.patience = patience;
  }

  /**
   * Whether every pair is known to differ, which a failed or late look-up leaves open. Blocks for
   * the patience at most.
   */
  boolean allDiffer(List<Pair> pairs) {
    List<Pair> open =
        pairs.stream().filter(it -> it.ours.getPort() == it.theirs.getPort()).toList();
    if (open.stream()
        .anyMatch(it -> it.ours.getHostString().equalsIgnoreCase(it.theirs.getHostString()))) {
      return false;
    }
    long end = System.nanoTime() + patience.toNanos();
    List<Future<Boolean>> verdicts = open.stream().map(this::compare).toList();
    try {
      for (Future<Boolean> differs : verdicts) {
        if (!differs.get(end - System.nanoTime(), TimeUnit.NANOSECONDS)) {
          return false;
        }
      }
      return true;
    } catch (TimeoutException | ExecutionException unanswered) {
      return false;
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return false;
    }
  }

  private Future<Boolean> compare(Pair pair) {
    return lookUp(pair.ours.getHostString())
        .thenCombine(lookUp(pair.theirs.getHostString()), AddressComparison::differ);
  }

  private static boolean differ(List<InetAddress> ours, List<InetAddress> theirs) {
    return !ours.isEmpty() && !theirs.isEmpty() && Collections.disjoint(ours, theirs);
  }

  /** Completes with no address if the look-up fails, or cannot be started. */
  private CompletableFuture<List<InetAddress>> lookUp(String host) {
    // Literals are parsed here, so that a busy machine cannot make them late. In brackets, a text
    // is never taken for a name.
    if (host.contains(":") || IPV4.matcher(host).matches()) {
      return CompletableFuture.completedFuture(
          resolve(host.contains(":") ? "[" + host + "]" : host));
    }
    CompletableFuture<List<InetAddress>> answer = new CompletableFuture<>();
    CompletableFuture<List<InetAddress>> earlier = running.putIfAbsent(host, answer);
    if (earlier != null) {
      return earlier;
    }
    Runnable work =
        () -> {
          try {
            answer.complete(resolve(host));
          } finally {
            running.remove(host);
          }
        };
    if (running.size() > MAX_LOOK_UPS || !threads.start(work)) {
      running.remove(host);
      answer.complete(List.of());
    }
    return answer;
  }

  private List<InetAddress> resolve(String host) {
    try {
      return List.of(resolver.resolve(host));
    } catch (UnknownHostException e) {
      return List.of(); // The dialer reports a name of ours that does not resolve.
    }
  }
}
