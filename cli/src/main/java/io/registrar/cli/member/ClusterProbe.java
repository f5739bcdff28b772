package io.registrar.cli.member;

import com.fasterxml.jackson.databind.JsonNode;
import io.registrar.cli.CannotRunException;
import io.registrar.internal.base.thread.Daemons;
import io.registrar.internal.tools.login.MasterUrls;
import java.net.URI;
import java.net.http.HttpRequest.BodyPublishers;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;

/**
 * Queries the status of the given masters and of those they report. Requests run in parallel, so
 * that the timeouts of unreachable machines overlap.
 */
final class ClusterProbe {
  /** Bounds discovery, since responses could name new masters indefinitely. */
  private static final int MAX_MASTERS = 64;

  private static final int RETRIES = 2;
  private static final long PAUSE_MILLIS = 500;

  private final MasterClient client;

  ClusterProbe(MasterClient client) {
    this.client = client;
  }

  /**
   * Answers come at different moments, so a failover or a move may look like a split. This asks
   * twice more before it reports one.
   */
  Cluster probe(List<URI> given) throws InterruptedException {
    Cluster cluster = new Cluster(ask(given));
    for (int again = 0; again < RETRIES && !cluster.splits().isEmpty(); again++) {
      Thread.sleep(PAUSE_MILLIS);
      cluster = new Cluster(ask(given));
    }
    return cluster;
  }

  /** Each master's report, in discovery order. */
  private List<MasterReport> ask(List<URI> given) throws InterruptedException {
    Map<String, MasterReport> answers = new LinkedHashMap<>();
    Set<URI> next = new LinkedHashSet<>(given);
    ExecutorService threads = Executors.newCachedThreadPool(Daemons.named("asks-a-master"));
    try {
      while (!next.isEmpty() && answers.size() < MAX_MASTERS) {
        List<Future<MasterReport>> asked = new ArrayList<>();
        next.forEach(master -> asked.add(threads.submit(() -> ask(master))));
        Set<URI> discovered = new LinkedHashSet<>();
        for (Future<MasterReport> each : asked) {
          MasterReport answer = each.get();
          answers.put(key(answer.asked()), answer);
          others(answer.status())
              .forEach(other -> discovered.add(MasterUrls.withPath(other, answer.asked(), given)));
        }
        discovered.removeIf(master -> isKnown(master, answers));
        next = discovered;
      }
    } catch (ExecutionException e) {
      throw new IllegalStateException("cannot query a master", e);
    } finally {
      threads.shutdownNow();
    }
    return List.copyOf(answers.values());
  }

  private MasterReport ask(URI master) throws InterruptedException {
    Instant sent = Instant.now();
    try {
      MasterClient asked = client.at(master);
      JsonNode status = asked.ask("GET", "/status", BodyPublishers.noBody());
      if (!status.has("state")) {
        return MasterReport.none(
            master, "the server at " + master + " is not a master" + asked.proxyNote());
      }
      return MasterReport.of(master, status, sent, Instant.now());
    } catch (CannotRunException e) {
      return MasterReport.none(master, String.valueOf(e.getMessage()));
    }
  }

  /** The masters that this one knows of. */
  private static Set<URI> others(JsonNode status) {
    Set<URI> others = new LinkedHashSet<>();
    add(status.path("leader").asText(), others);
    status.path("members").forEach(member -> add(member.path("master").asText(), others));
    return others;
  }

  private static void add(String address, Set<URI> others) {
    try {
      URI uri = URI.create(address);
      if (MasterUrls.isValid(uri)) {
        others.add(uri);
      }
    } catch (IllegalArgumentException e) {
      return; // skip a malformed address; the master that reported it is still shown
    }
  }

  /** Matches both the address that was queried and the one that the master advertises. */
  private static boolean isKnown(URI master, Map<String, MasterReport> answers) {
    return answers.containsKey(key(master))
        || answers.values().stream()
            .anyMatch(answer -> key(URI.create(answer.address())).equals(key(master)));
  }

  private static String key(URI master) {
    return master.getAuthority() + String.valueOf(master.getRawPath()).replaceFirst("/+$", "");
  }
}
