package io.registrar.admin;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.registrar.Principal;
import io.registrar.leader.ElectorBuilder;
import io.registrar.leader.LeaderElector;
import io.registrar.memory.SharedMemory;
import io.registrar.spi.MembershipAdmin;
import io.registrar.spi.Storage;
import io.registrar.testing.ForwardingStorage;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.HttpURLConnection;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Progress crosses the socket while the work goes on: here it cannot end until a line has come. */
@Tag("slow")
class ProgressTest {
  /** Long enough to be compressed, which would hold it back. */
  private static final String REASON = "waiting for member 2;".repeat(100);

  private final CompletableFuture<Boolean> heard = new CompletableFuture<>();
  @TempDir private Path work;

  @ParameterizedTest
  @CsvSource({"POST, /members/2/promote", "DELETE, /members/2"})
  void aChangeOfMembersSaysWhatItWaitsFor(String method, String path) throws Exception {
    SharedMemory memory = new SharedMemory();
    ElectorBuilder storage =
        LeaderElector.on("memory", work, () -> new WaitingMembers(memory.open()));
    try (EmbeddedMaster master = new EmbeddedMaster(storage, Map.of()).awaitLeads()) {
      assertThat(firstLine(master, method, path, "")).contains(REASON);
    }
  }

  @Test
  void aMoveSpeaksBeforeItIsCommitted() throws Exception {
    ElectorBuilder storage = LeaderElector.on("leveldb", work, Map.of());
    try (EmbeddedMaster master = new EmbeddedMaster(storage, Map.of()).awaitLeads()) {
      CompletableFuture<?> ahead =
          master.elector.registrar().orElseThrow().apply(edit -> heard.join(), Principal.MASTER);
      String target = "{\"registry\":\"replicated_log\",\"registryName\":\"next\"}";
      assertThat(firstLine(master, "POST", "/migrate", target)).contains("to 'next'");
      ahead.join();
    }
  }

  @Test
  void aMoveFromAProgramsOwnSourceKeepsTheElectorsName() throws Exception {
    SharedMemory memory = new SharedMemory();
    ElectorBuilder storage = LeaderElector.on("memory", work, memory::open).name("orders");
    try (EmbeddedMaster master = new EmbeddedMaster(storage, Map.of()).awaitLeads()) {
      firstLine(master, "POST", "/migrate", "{\"registry\":\"leveldb\"}");
    }
    assertThat(work.resolve("registry.leveldb/orders.db")).isDirectory();
  }

  private String firstLine(EmbeddedMaster master, String method, String path, String body)
      throws IOException {
    HttpURLConnection call =
        (HttpURLConnection) URI.create(master.admin.address() + path).toURL().openConnection();
    try {
      call.setReadTimeout(120_000);
      call.setRequestMethod(method);
      call.setRequestProperty("Accept-Encoding", "gzip");
      call.setRequestProperty("Content-Type", "application/json");
      call.setDoOutput(true);
      call.getOutputStream().write(body.getBytes(UTF_8));
      BufferedReader lines =
          new BufferedReader(new InputStreamReader(call.getInputStream(), UTF_8));
      String first = lines.readLine();
      heard.complete(true);
      assertThat(lines.lines()).endsWith("{\"done\":true}");
      return first;
    } finally {
      heard.complete(false);
      call.disconnect();
    }
  }

  private final class WaitingMembers extends ForwardingStorage implements MembershipAdmin {
    WaitingMembers(Storage storage) {
      super(storage);
    }

    @Override
    public List<MemberReport> members() {
      return List.of();
    }

    @Override
    public String addMember(int id, String address, Duration timeout) {
      return "";
    }

    @Override
    public void promoteMember(int id, Duration timeout, Consumer<String> progress) {
      progress.accept(REASON);
      heard.join();
    }

    @Override
    public void removeMember(int id, Duration timeout, Consumer<String> progress) {
      promoteMember(id, timeout, progress);
    }
  }
}
