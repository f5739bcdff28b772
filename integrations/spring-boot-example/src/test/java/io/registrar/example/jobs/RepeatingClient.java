package io.registrar.example.jobs;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.registrar.fixture.net.Requests;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;

/** Submits jobs to the instances themselves, and holds each repeat to the first answer. */
final class RepeatingClient {
  private static final ObjectMapper JSON = new ObjectMapper();

  final AtomicInteger repeats = new AtomicInteger();
  final AtomicInteger retries = new AtomicInteger();
  private final Map<String, String> firstAnswers = new ConcurrentHashMap<>();
  private final List<String> keys = new CopyOnWriteArrayList<>();
  private final Random random = new Random(1);
  private final JobCluster cluster;

  RepeatingClient(JobCluster cluster) {
    this.cluster = cluster;
  }

  /** Returns the new job's key, which is its command too. */
  String submit(int instance) {
    String key = UUID.randomUUID().toString();
    firstAnswers.put(key, created(instance, key));
    keys.add(key);
    return key;
  }

  void repeat(int instance, String key) {
    assertThat(created(instance, key)).as("a repeat of %s", key).isEqualTo(firstAnswers.get(key));
    repeats.incrementAndGet();
  }

  void repeatAny(int instance) {
    repeat(instance, keys.get(random.nextInt(keys.size())));
  }

  List<String> keys() {
    return List.copyOf(keys);
  }

  /** Call it while nothing is submitted. */
  void assertEachJobIsStoredOnce(int instance) throws IOException {
    List<Map.Entry<String, String>> stored = new ArrayList<>();
    for (JsonNode job : json(instance, "GET", "/jobs")) {
      stored.add(Map.entry(job.get("command").asText(), job.get("id").asText()));
    }
    Map<String, String> acknowledged = new HashMap<>();
    firstAnswers.forEach((key, job) -> acknowledged.put(key, JobClients.idIn(job)));
    assertThat(stored).as("the jobs").containsExactlyInAnyOrderElementsOf(acknowledged.entrySet());
  }

  JsonNode json(int instance, String method, String path) throws IOException {
    var answer = answered(instance, at -> Requests.send(method, at.resolve(path), ""));
    assertThat(answer.statusCode()).as("%s: %s", answer, answer.body()).isEqualTo(200);
    return JSON.readTree(answer.body());
  }

  private String created(int instance, String key) {
    var answer = answered(instance, at -> JobClients.submit(at, key, key));
    assertThat(answer.statusCode()).as("%s: %s", answer, answer.body()).isEqualTo(201);
    return answer.body();
  }

  private interface Exchange {
    HttpResponse<String> with(URI instance) throws IOException, InterruptedException;
  }

  /** Goes on to the next instance while one is down or has no answer. */
  private HttpResponse<String> answered(int first, Exchange exchange) {
    AtomicInteger tries = new AtomicInteger();
    HttpResponse<String> answer =
        await()
            .pollInSameThread()
            .pollDelay(Duration.ZERO)
            .pollInterval(Duration.ofMillis(20))
            .atMost(JobCluster.PATIENCE)
            .dontCatchUncaughtExceptions()
            .ignoreExceptionsInstanceOf(IOException.class)
            .until(
                () -> {
                  int next = (first - 1 + tries.getAndIncrement()) % JobCluster.INSTANCES.size();
                  return exchange.with(cluster.address(next + 1));
                },
                it -> it.statusCode() < 500);
    retries.addAndGet(tries.get() - 1);
    return answer;
  }
}
