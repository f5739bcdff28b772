package io.registrar.admin;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.registrar.admin.EmbeddedMaster.Note;
import io.registrar.internal.tools.login.DrawnSecret;
import io.registrar.leader.ElectorBuilder;
import io.registrar.memory.SharedMemory;
import io.registrar.record.Digest;
import io.registrar.record.PrivateKind;
import io.registrar.record.RecordType;
import io.registrar.record.Records;
import io.registrar.spi.RecordKey;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.SocketTimeoutException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The registry remembers a private kind, for the ports of instances that lack its type. */
class PrivateNotesTest {
  private static final Duration WAIT = Duration.ofMinutes(1);
  private static final RecordType<Note> PLAIN = RecordType.json("token", Note.class, Note::id);
  private static final RecordType<Note> TOKENS = PLAIN.asPrivate();
  private static final String OF_TOKENS = "/snapshot?kind=token";

  private final SharedMemory memory = new SharedMemory();
  @TempDir private Path work;

  private ElectorBuilder on(String name) {
    return EmbeddedMaster.on(memory, work.resolve(name));
  }

  private EmbeddedMaster leadWithTheType() throws Exception {
    EmbeddedMaster master = new EmbeddedMaster(on("knows").types(TOKENS), Map.of()).awaitLeads();
    master.put(TOKENS, "t", "hunter2");
    return master;
  }

  @Test
  void anInstanceWithoutTheTypeHidesItAsStandbyAndAsLeader() throws Exception {
    try (EmbeddedMaster knows = leadWithTheType();
        EmbeddedMaster lacks = new EmbeddedMaster(on("lacks"), Map.of())) {
      lacks.elector.current(WAIT);
      requireHidden(lacks);
      knows.elector.close();
      requireHidden(lacks.awaitLeads());
    }
  }

  private static void requireHidden(EmbeddedMaster master) throws Exception {
    for (String path : List.of("/snapshot", OF_TOKENS, "/registry", "/watch?kind=token")) {
      assertThat(master.status("GET", path)).as(path).isEqualTo(403);
    }
    assertThat(master.json("/records?kind=token").toString())
        .contains("\"t\"")
        .doesNotContain("hunter2", "base64");
    assertThat(master.status("GET", "/snapshot?kind=note")).isEqualTo(200);
  }

  @Test
  void soDoesOneThatHasNoCopy() throws Exception {
    record Strict(String id, int text) {}
    RecordType<Strict> unreadable = RecordType.json("token", Strict.class, Strict::id);
    leadWithTheType().close();
    try (EmbeddedMaster lacks =
        new EmbeddedMaster(on("lacks").types(unreadable), Map.of("allow_repairs", "true"))) {
      lacks.awaitStatus("/snapshot?kind=note", 200);
      assertThat(lacks.elector.lastCopy()).isEmpty();
      assertThat(lacks.status("GET", OF_TOKENS)).isEqualTo(403);
      assertThat(lacks.status("GET", "/record/unreadable?kind=token")).isEqualTo(403);
    }
  }

  @Test
  void aWatchEndsBeforeItWouldShowANewPrivateKind() throws Exception {
    try (EmbeddedMaster lacks = new EmbeddedMaster(on("lacks"), Map.of()).awaitLeads();
        BufferedReader stream = open(lacks, "/watch")) {
      assertThat(stream.readLine()).isNotNull();
      lacks.elector.standDown();
      leadWithTheType().close();

      StringBuilder shown = new StringBuilder();
      try {
        for (String line = stream.readLine(); line != null; line = stream.readLine()) {
          assertThat(shown.append(line)).doesNotContain("\"token\"");
        }
      } catch (IOException cut) {
        assertThat(cut).isNotInstanceOf(SocketTimeoutException.class);
      }
    }
  }

  private static BufferedReader open(EmbeddedMaster master, String path) throws IOException {
    var link = URI.create(master.admin.address() + path).toURL().openConnection();
    link.setReadTimeout((int) WAIT.toMillis());
    return new BufferedReader(new InputStreamReader(link.getInputStream(), UTF_8));
  }

  @Test
  void aLeaderWithAPublicTypeMakesItPublic() throws Exception {
    leadWithTheType().close();
    try (EmbeddedMaster plain = new EmbeddedMaster(on("plain").types(PLAIN), Map.of())) {
      assertThat(plain.awaitLeads().status("GET", "/snapshot")).isEqualTo(200);
    }
  }

  @Test
  void onlyAnAdministratorWithALoginDeletesTheNote() throws Exception {
    leadWithTheType().close();
    String delete;
    try (EmbeddedMaster open = new EmbeddedMaster(on("open"), Map.of("allow_repairs", "true"))) {
      Records records = open.elector.awaitLead(WAIT).registry().records();
      RecordKey key = PrivateKind.keyOf("token");
      String digest = Digest.of(key, records.bytes(key).orElseThrow()).hex();
      delete = "/record?kind=registrar-private&id=token&replaces=" + digest;
      assertThat(open.awaitLeads().status("DELETE", delete)).isEqualTo(403);
    }
    String secret = DrawnSecret.draw();
    Path file =
        Files.writeString(
            work.resolve("credentials"),
            "a administrator %s%nr reader %<s".formatted(DrawnSecret.kept(secret)));
    Map<String, String> options = Map.of("allow_repairs", "true", "credentials", file.toString());
    try (EmbeddedMaster master = new EmbeddedMaster(on("logins"), options).awaitLeads()) {
      assertThat(master.status("GET", OF_TOKENS, login("r", secret))).isEqualTo(403);
      assertThat(master.status("DELETE", delete, login("a", secret))).isEqualTo(200);
      assertThat(master.status("GET", OF_TOKENS, login("r", secret))).isEqualTo(200);
    }
  }

  private static String[] login(String user, String secret) {
    byte[] both = (user + ":" + secret).getBytes(UTF_8);
    return new String[] {"Authorization", "Basic " + Base64.getEncoder().encodeToString(both)};
  }
}
