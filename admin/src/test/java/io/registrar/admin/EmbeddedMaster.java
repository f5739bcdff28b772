package io.registrar.admin;

import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.registrar.Operation;
import io.registrar.Principal;
import io.registrar.RegistrarObserver;
import io.registrar.fixture.net.Requests;
import io.registrar.leader.ElectorBuilder;
import io.registrar.leader.LeaderElector;
import io.registrar.memory.SharedMemory;
import io.registrar.record.RecordType;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CountDownLatch;

/** An embedder's master in this process, with the one line, and a client of its admin port. */
final class EmbeddedMaster implements AutoCloseable {
  static final RecordType<Note> NOTES = RecordType.json("note", Note.class, Note::id);
  static final RecordType<Note> SECRETS = RecordType.json("secret", Note.class, Note::id);

  final LeaderElector elector;
  final AdminServer admin;

  record Note(String id, String text) {}

  EmbeddedMaster(ElectorBuilder storage, Map<String, String> options) throws IOException {
    this(elector(storage, RegistrarObserver.NONE), options);
  }

  EmbeddedMaster(LeaderElector elector, Map<String, String> options) throws IOException {
    Map<String, String> all = new HashMap<>(options);
    all.putIfAbsent("port", "0");
    this.elector = elector;
    this.admin = AdminServer.start(elector, all);
  }

  /** Its listener blocks, and its address is not one that operators could use. */
  static LeaderElector elector(ElectorBuilder storage, RegistrarObserver observer) {
    return storage
        .address("rpc://" + UUID.randomUUID())
        .types(NOTES, SECRETS)
        .options(options -> options.observer(observer))
        .listener(registrar -> new CountDownLatch(1).await())
        .start();
  }

  static ElectorBuilder log(Path work, Map<String, String> options) {
    return LeaderElector.on("replicated_log", work, options);
  }

  static ElectorBuilder on(SharedMemory memory, Path work) {
    return LeaderElector.on("memory", work, memory::open);
  }

  EmbeddedMaster awaitLeads() {
    return awaitStatus("/health/ready", 200);
  }

  EmbeddedMaster awaitStatus(String path, int status) {
    await().atMost(Duration.ofMinutes(1)).until(() -> get(path).statusCode() == status);
    return this;
  }

  void put(RecordType<Note> type, String id, String text) throws Exception {
    Operation<String> put =
        edit -> {
          edit.put(type, new Note(id, text));
          return id;
        };
    elector.registrar().orElseThrow().applyAndWait(put, Principal.MASTER).result();
  }

  JsonNode json(String path) throws Exception {
    return new ObjectMapper().readTree(get(path).body());
  }

  HttpResponse<String> get(String path, String... headers) throws Exception {
    return send("GET", path, "", headers);
  }

  HttpResponse<String> send(String method, String path, String body, String... headers)
      throws Exception {
    return Requests.send(method, URI.create(admin.address() + path), body, headers);
  }

  /** Does not wait for the body, which may never end. */
  int status(String method, String path, String... headers) throws Exception {
    return Requests.status(method, URI.create(admin.address() + path), headers);
  }

  @Override
  public void close() {
    elector.close();
  }
}
