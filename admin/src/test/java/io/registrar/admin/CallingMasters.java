package io.registrar.admin;

import static org.awaitility.Awaitility.await;

import io.registrar.RegistrarObserver;
import io.registrar.admin.EmbeddedMaster.Note;
import io.registrar.internal.tools.login.DrawnSecret;
import io.registrar.leader.LeaderElector;
import io.registrar.leader.NamedOperation;
import io.registrar.memory.SharedMemory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicInteger;

/** Masters with a named operation, on one storage. Those with a port call only through it. */
final class CallingMasters implements AutoCloseable {
  static final Duration LONG = Duration.ofMinutes(1);

  /** How often the operation was performed. */
  final AtomicInteger runs = new AtomicInteger();

  final NamedOperation<Note, Note> put =
      NamedOperation.of(
          "put",
          Note.class,
          Note.class,
          note ->
              edit -> {
                edit.put(EmbeddedMaster.NOTES, new Note(note.id(), "" + runs.incrementAndGet()));
                return note;
              });
  private final SharedMemory memory = new SharedMemory();
  private final List<LeaderElector> electors = new ArrayList<>();
  private final Path work;

  CallingMasters(Path work) {
    this.work = work;
  }

  LeaderElector elector(NamedOperation<?, ?>... operations) {
    var builder = EmbeddedMaster.on(memory, work.resolve("m" + electors.size()));
    LeaderElector elector =
        EmbeddedMaster.elector(builder.operations(operations), RegistrarObserver.NONE);
    electors.add(elector);
    await().atMost(LONG).ignoreExceptions().until(() -> elector.leader().isPresent());
    await().atMost(LONG).until(() -> electors.stream().anyMatch(it -> it.registrar().isPresent()));
    return elector;
  }

  /** The first one leads. */
  EmbeddedMaster start(Map<String, String> options) throws IOException {
    return new EmbeddedMaster(elector(put), options);
  }

  String call(LeaderElector at, String text, Duration timeout) throws Exception {
    return at.applyAndWait(put, new Note("note", text), timeout).result().text();
  }

  /** The options of an instance that shows this secret, and knows these lines of logins. */
  Map<String, String> login(String secret, String... lines) throws IOException {
    Path own = Files.createDirectory(work.resolve(UUID.randomUUID().toString()));
    return Map.of(
        "credentials",
        Files.write(own.resolve("credentials"), List.of(lines)).toString(),
        "instance_credential",
        Files.writeString(own.resolve("instances"), "instances " + secret).toString());
  }

  static String line(String nameAndRole, String secret) {
    return nameAndRole + " " + DrawnSecret.kept(secret);
  }

  @Override
  public void close() {
    electors.forEach(LeaderElector::close);
  }
}
