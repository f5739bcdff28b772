package io.registrar.server.master;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.google.inject.Guice;
import com.google.inject.Injector;
import io.registrar.Principal;
import io.registrar.admin.internal.state.ServedRegistry;
import io.registrar.fixture.net.Requests;
import io.registrar.record.RecordType;
import io.registrar.server.master.flag.FlagReader;
import io.registrar.server.master.flag.UsageException;
import io.registrar.spi.StorageCatalog;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpResponse;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** A master in this process, on any free port, and a client of it. */
final class RunningMaster implements AutoCloseable {
  /** What an agent may say of itself. */
  static final String AGENT =
      "{\"hostname\":\"h1\",\"port\":5051,\"attributes\":{\"rack\":\"r1\"},"
          + "\"resources\":{\"cpus\":4,\"mem\":1024.5}}";

  /** An environment that chooses an open port, unless a flag says otherwise. */
  static final Map<String, String> NO_LOGINS =
      Map.of(
          "REGISTRAR_AUTHENTICATE_AGENTS", "false",
          "REGISTRAR_AUTHENTICATE_HTTP_READONLY", "false",
          "REGISTRAR_AUTHENTICATE_HTTP_READWRITE", "false");

  private static final ObjectMapper JSON = new ObjectMapper();

  private final Master master;
  private final ServedRegistry served;
  private final URI address;

  private RunningMaster(Master master, ServedRegistry served, URI address) {
    this.served = served;
    this.master = master;
    this.address = address;
  }

  /** A master that keeps its records in memory. */
  static RunningMaster inMemory() {
    try {
      return start(StorageCatalog.discover(), "--registry=in_memory");
    } catch (CannotStartException | UsageException e) {
      throw new AssertionError("a master in memory does not start", e);
    }
  }

  /** A master over these storages, with these flags and any free port. */
  static RunningMaster start(StorageCatalog catalog, String... flags)
      throws CannotStartException, UsageException {
    String[] all =
        Stream.concat(Arrays.stream(flags), Stream.of("--port=0")).toArray(String[]::new);
    return startAt(catalog, all);
  }

  /** A master over these storages, with exactly these flags. */
  static RunningMaster startAt(StorageCatalog catalog, String... flags)
      throws CannotStartException, UsageException {
    Injector injector =
        Guice.createInjector(
            new MasterModule(new FlagReader(catalog).read(flags, NO_LOGINS).orElseThrow()));
    Master master = injector.getInstance(Master.class);
    try {
      return new RunningMaster(
          master, injector.getInstance(ServedRegistry.class), master.start(RoleListener.NONE));
    } catch (CannotStartException e) {
      master.close();
      throw e;
    }
  }

  URI address() {
    return address;
  }

  /** Waits until it leads. */
  RunningMaster awaitLeads() throws Exception {
    master.leads().get(30, TimeUnit.SECONDS);
    return this;
  }

  boolean leads() {
    return served.registrar().isPresent();
  }

  CompletableFuture<ExitReason> ended() {
    return master.ended();
  }

  /** Stores a record that no request can make. */
  <V> void store(RecordType<V> type, V value) {
    served
        .registrar()
        .orElseThrow()
        .apply(
            edit -> {
              edit.put(type, value);
              return value;
            },
            new Principal("test"))
        .join();
  }

  Response get(String path) {
    return send(path, "GET", "");
  }

  Response put(String path, String body) {
    return send(path, "PUT", body);
  }

  Response post(String path) {
    return send(path, "POST", "");
  }

  Response post(String path, String body) {
    return send(path, "POST", body);
  }

  /** The body of an answer that is no JSON. */
  HttpResponse<String> text(String path) {
    return Requests.sendAsync("GET", URI.create(address + path), "").join();
  }

  Response delete(String path) {
    return send(path, "DELETE", "");
  }

  Response send(String path, String method, String body, String... headers) {
    return sendAsync(path, method, body, headers).join();
  }

  CompletableFuture<Response> sendAsync(
      String path, String method, String body, String... headers) {
    return Requests.sendAsync(method, URI.create(address + path), body, headers)
        .thenApply(Response::of)
        .thenApply(
            response -> {
              ApiDescription.check(method, path, body, response.status(), response.json());
              return response;
            });
  }

  @Override
  public void close() {
    master.close();
  }

  /**
   * An answer.
   *
   * @param json its body, which is always JSON
   */
  record Response(int status, JsonNode json, Map<String, List<String>> headers) {
    static Response of(HttpResponse<String> response) {
      String type = response.headers().firstValue("Content-Type").orElse("none");
      if (!type.equals("application/json")) {
        throw new AssertionError("expected JSON, and got " + type + ": " + response.body());
      }
      try {
        return new Response(
            response.statusCode(), JSON.readTree(response.body()), response.headers().map());
      } catch (IOException e) {
        throw new AssertionError(response.body(), e);
      }
    }

    String error() {
      return json.path("error").asText();
    }
  }
}
