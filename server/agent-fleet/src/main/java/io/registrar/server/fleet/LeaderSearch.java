package io.registrar.server.fleet;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.registrar.internal.base.net.SchemeMismatchException;
import io.registrar.internal.tools.login.MasterUrls;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Finds the leader by trying the last known one, the given masters, and their redirects. A master
 * that reports an older epoch than one already seen is a stale leader.
 *
 * <p>Used by one thread; any may call {@link #last} and {@link #redirectedBy}.
 */
final class LeaderSearch {
  private static final System.Logger LOG = System.getLogger(LeaderSearch.class.getName());
  private static final ObjectMapper JSON = new ObjectMapper();
  private static final Duration TIMEOUT = Duration.ofSeconds(5);

  private final List<URI> given;
  private final HttpClient http;
  private final Set<URI> redirecting = ConcurrentHashMap.newKeySet();
  private long highest = Long.MIN_VALUE;
  private volatile URI last;

  /**
   * @param given one master or more
   */
  LeaderSearch(List<URI> given, HttpClient http) {
    this.given = List.copyOf(given);
    this.http = http;
    this.last = given.get(0);
  }

  /**
   * A master that leads.
   *
   * @param address where it is
   * @param epoch in which it leads
   */
  record Found(URI address, long epoch) {}

  /** The last known leader; initially the first given master. */
  URI last() {
    return last;
  }

  /**
   * Notes that a change sent there was redirected. It may be a load balancer, which can show the
   * leader to one connection and a standby to the next, so the leader's own address is preferred.
   */
  void redirectedBy(URI address) {
    redirecting.add(address);
  }

  /**
   * Looks for the leader.
   *
   * @throws IOException if there is none, or it cannot be reached; this is the failure of the first
   *     master tried
   */
  Found find() throws IOException, InterruptedException {
    Set<URI> all = new LinkedHashSet<>();
    all.add(last);
    all.addAll(given);
    IOException first = null;
    for (URI master : all) {
      try {
        Found found = ask(master);
        highest = found.epoch();
        last = found.address();
        return found;
      } catch (IOException e) {
        first = first == null ? e : first;
      }
    }
    throw first == null ? new IOException("no master was given") : first;
  }

  private Found ask(URI master) throws IOException, InterruptedException {
    HttpResponse<String> ready = get(master, "/health/ready");
    if (ready.statusCode() != 200) {
      return named(master)
          .orElseThrow(
              () ->
                  new IOException(
                      MasterUrls.asked(ready)
                          + " returned "
                          + ready.statusCode()
                          + " "
                          + ready.body()));
    }
    Found here = found(master, ready.body());
    try {
      return redirecting.contains(master) ? named(master).orElse(here) : here;
    } catch (IOException e) {
      LOG.log(System.Logger.Level.DEBUG, "the leader's own address cannot be used", e);
      return here;
    }
  }

  /** The leader that this master names, if that has another address and is ready. */
  private Optional<Found> named(URI master) throws IOException, InterruptedException {
    URI leader = redirected(master).orElse(master);
    if (leader.equals(master)) {
      return Optional.empty();
    }
    HttpResponse<String> there = get(leader, "/health/ready");
    return there.statusCode() == 200 ? Optional.of(found(leader, there.body())) : Optional.empty();
  }

  private Found found(URI master, String health) throws IOException {
    JsonNode epoch = health.startsWith("{") ? JSON.readTree(health).get("epoch") : null;
    if (epoch == null) {
      throw new IOException(master + " is not a master: its /health/ready reports no epoch");
    }
    if (epoch.longValue() < highest) {
      throw new IOException(
          master + " leads in epoch " + epoch + ", but epoch " + highest + " was seen");
    }
    return new Found(master, epoch.longValue());
  }

  /** The leader's base URL, if this master redirects to it. */
  private Optional<URI> redirected(URI master) throws IOException, InterruptedException {
    HttpResponse<String> answer = get(master, "/redirect");
    Optional<String> location = answer.headers().firstValue("Location");
    return location
        .filter(any -> answer.statusCode() == 307)
        .flatMap(leader -> MasterUrls.redirected(master, "/", leader, given));
  }

  private HttpResponse<String> get(URI master, String route)
      throws IOException, InterruptedException {
    HttpRequest request = MasterUrls.request(MasterUrls.at(master, route)).timeout(TIMEOUT).build();
    try {
      return http.send(request, BodyHandlers.ofString());
    } catch (IOException e) {
      throw SchemeMismatchException.explain(master, e);
    }
  }
}
