package io.registrar.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.registrar.cluster.BusyMasters.Disk;
import java.io.IOException;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The manual's "Put deleted records back", with the page's commands. */
@Tag("slow")
@Timeout(value = 600, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class DeletedRecordsTest {
  private static final String ODD = "-a \"b\", $c \u00e9";
  private static final String LATER = "{\"hostname\":\"later\",\"port\":1}";

  private final HttpClient http = HttpClient.newHttpClient();
  @TempDir private Path home;
  @AutoClose private BusyMasters masters;
  private OperatorShell shell;
  private ManualSection page;

  @BeforeEach
  void openThePage() throws IOException {
    masters = new BusyMasters(home);
    page = ManualSection.of("backups.md", "Put deleted records back");
    shell = new OperatorShell(home);
    shell.set("LC_ALL", "C.UTF-8");
    shell.set("M", masters.url(1));
    shell.set("KIND", "agent");
    shell.set("FILE", "today.snapshot");
  }

  @Test
  void deletedRecordsReturnAndLaterWritesStay() throws Exception {
    masters.start(1, Disk.KEPT, "--registry=leveldb").leading();
    for (String id : List.of(ODD, "again", "kept")) {
      send("PUT", id, "{\"hostname\":\"saved\",\"port\":1}");
    }
    shell.run("registrar snapshot save $FILE --master=$M");
    send("DELETE", ODD, "");
    send("DELETE", "again", "");
    send("PUT", "new", LATER);

    shell.run(page.first("snapshot verify"));
    assertThat(Files.readAllLines(home.resolve("missing.jsonl"))).hasSize(2);
    send("PUT", "again", LATER);
    shell.run(page.first("registrar put"), 3);

    assertThat(send("GET", ODD, "")).contains("saved");
    assertThat(List.of(send("GET", "again", ""), send("GET", "new", "")))
        .allMatch(agent -> agent.contains("later"));
  }

  @Test
  void valuesReachPutByteForByte() throws Exception {
    String json =
        "{\"n\":9007199254740993,\"x\":1.10,\"json\":\"a\\\\" + "\u20ac".repeat(5000) + "\"}";
    Files.write(
        home.resolve("missing.jsonl"),
        List.of(
            "{\"kind\":\"agent\",\"id\":\"a\\\",\\\"json\\\":\",\"json\":" + json + "}",
            "{\"kind\":\"agent\",\"id\":\"b\",\"base64\":\"AP8K\"}"));
    shell.run("registrar() { cat > \"$5.put\"; }\n" + page.first("registrar put"));
    assertThat(Files.readString(home.resolve("a\",\"json\":.put"))).isEqualTo(json);
    assertThat(home.resolve("b.put")).hasBinaryContent(new byte[] {0, -1, '\n'});
  }

  private String send(String method, String id, String body) throws Exception {
    String path = URLEncoder.encode(id, StandardCharsets.UTF_8).replace("+", "%20");
    HttpRequest request =
        HttpRequest.newBuilder(URI.create(masters.url(1) + "/agents/" + path))
            .method(method, HttpRequest.BodyPublishers.ofString(body))
            .build();
    HttpResponse<String> answer = http.send(request, HttpResponse.BodyHandlers.ofString());
    assertThat(answer.statusCode()).as(answer.body()).isBetween(200, 299);
    return answer.body();
  }
}
