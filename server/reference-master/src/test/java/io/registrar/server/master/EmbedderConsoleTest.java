package io.registrar.server.master;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import io.registrar.Operation;
import io.registrar.Principal;
import io.registrar.Registrar;
import io.registrar.admin.AdminServer;
import io.registrar.leader.ElectorBuilder;
import io.registrar.leader.LeaderElector;
import io.registrar.memory.SharedMemory;
import io.registrar.record.Codec;
import io.registrar.record.RecordType;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The console of a master that has only the admin module. Needs {@code chromium}. */
@Tag("slow")
@Timeout(120)
class EmbedderConsoleTest {
  private static final String MARKUP = "a/b?<img src=x>";
  private static final RecordType<Job> JOB = RecordType.json("job", Job.class, Job::name);
  private static final RecordType<Job> SECRET = RecordType.json("secret", Job.class, Job::name);
  private static final RecordType<String> RAW =
      RecordType.of("raw", new Latin1(), text -> text.substring(0, 1));

  @TempDir private Path directory;

  record Job(String name, long size) {}

  private static final class Latin1 implements Codec<String> {
    @Override
    public String decode(byte[] bytes) {
      return new String(bytes, ISO_8859_1);
    }

    @Override
    public byte[] encode(String value, byte @Nullable [] previous) {
      return value.getBytes(ISO_8859_1);
    }
  }

  @Test
  void showsRecordsOfAnyKindAndNothingOfAgents() throws Exception {
    Path credentials = directory.resolve("credentials");
    Keys keys = Keys.ofEachRole(credentials);
    CompletableFuture<Registrar> led = new CompletableFuture<>();
    ElectorBuilder master =
        LeaderElector.on("leveldb", directory.resolve("work"), Map.of())
            .address("here")
            .version("7.1")
            .types(JOB, SECRET, RAW)
            .listener(led::complete);
    try (Browser browser = Browser.start(Files.createDirectory(directory.resolve("profile")));
        LeaderElector elector = master.start()) {
      Map<String, String> admin =
          Map.of("port", "0", "credentials", credentials.toString(), "private_kinds", "secret");
      String console = AdminServer.start(elector, admin).address() + "/#/";
      led.get().applyAndWait(fill(), Principal.MASTER).result();
      browser.sendWith(Map.of("Authorization", keys.header("reader").orElseThrow()));

      browser.open(console);
      assertThat(browser.awaitText("Recent changes"))
          .contains(
              "leader", "job\n61", "Application version\n7.1", "leveldb storage has no member list")
          .doesNotContainIgnoringCase("agent")
          .doesNotContain("Unavailable", "undefined", "never leads");
      browser.press("Records");
      assertThat(browser.awaitText("Nothing is set aside"))
          .containsSubsequence("The application's", "job", "Registrar's own", "audit", "master");
      browser.press("61");
      browser.awaitText("1–50 of 61");
      browser.press("Next");
      browser.awaitText("51–61 of 61");
      browser.press("Previous");
      browser.awaitText("1–50 of 61");
      browser.type("search", "IMG");
      browser.awaitText("1–1 of 1");
      browser.press(MARKUP);
      browser.awaitText("{\n  \"name\": \"" + MARKUP + "\",\n  \"size\": 9223372036854775807\n}");
      Operation<String> change =
          edit -> {
            edit.put(JOB, new Job(MARKUP, 7));
            return "";
          };
      led.get().applyAndWait(change, Principal.MASTER).result();
      browser.awaitText("\"size\": 7\n");

      Map.of(
              "records/raw/b",
              "not JSON, shown as hex.\n\n62 00 ff",
              "records/raw/t",
              "not JSON, shown as text.\n\ntext <b>",
              "records/raw/h",
              "Cut after 65,536 bytes",
              "records/raw/x",
              "There is no such record",
              "records/secret/key",
              "The value is hidden",
              "members",
              "has no member list",
              "records/secret?page=last",
              "1–1 of 1",
              "history?kind=secret",
              "(hidden)",
              "history",
              "job added")
          .forEach(
              (page, text) -> {
                browser.open(console + page);
                assertThat(browser.awaitText(text)).doesNotContainIgnoringCase("agent");
              });
      String failed =
          "performance.getEntriesByType('resource').filter(it => it.responseStatus >= 400)";
      assertThat(browser.run(failed + ".map(it => it.name)")).isEmpty();
      assertThat(browser.complaints()).isEmpty();

      try (LeaderElector web =
          LeaderElector.on("memory", directory.resolve("web"), new SharedMemory()::open)
              .neverLead()
              .start()) {
        browser.open(AdminServer.start(web, Map.of("port", "0")).address() + "/#/members");
        browser.awaitText("a standby that never leads");
        browser.awaitText("in order, never leads");
      }
    }
  }

  private static Operation<String> fill() {
    return edit -> {
      for (int n = 0; n < 60; n++) {
        edit.put(JOB, new Job("job-" + n, n));
      }
      edit.put(JOB, new Job(MARKUP, Long.MAX_VALUE));
      edit.audit("job added", JOB, MARKUP, "");
      edit.put(SECRET, new Job("key", 1));
      edit.audit("secret added", SECRET, "key", "its size is 1");
      edit.put(RAW, "b\0\u00ff");
      edit.put(RAW, "text <b>");
      edit.put(RAW, "h".repeat(100_000));
      return "";
    };
  }
}
