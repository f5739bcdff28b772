package io.registrar.admin;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.registrar.Operation;
import io.registrar.Principal;
import io.registrar.fixture.net.FreePorts;
import io.registrar.fixture.net.Requests;
import io.registrar.internal.tools.login.DrawnSecret;
import io.registrar.leader.LeaderElector;
import io.registrar.record.Codec;
import io.registrar.record.RecordType;
import io.registrar.record.SetAside;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** {@code /records} of two embedders on the log. */
class RecordsRouteTest {
  private static final String READER = DrawnSecret.draw();
  private static final String ADMINISTRATOR = DrawnSecret.draw();
  private static final RecordType<Secret> SECRET =
      RecordType.json("secret", Secret.class, Secret::name);
  private static final RecordType<Secret> NOTE =
      RecordType.json("note", Secret.class, Secret::name);
  private static final RecordType<String> RAW =
      RecordType.of("raw", new Latin1(), text -> text.substring(0, 1));

  /** In the order of their bytes, which is not that of Java's strings. */
  private static final List<String> IDS =
      List.of(" ", "%2F+&=#?", "..", "Big", "a\n\"b", "a/b", "big", "\uff5e", "\ud83d\ude00");

  private static final List<LeaderElector> ELECTORS = new ArrayList<>();
  @TempDir private static Path directory;
  private static URI leader;
  private static URI standby;

  record Secret(String name, String value) {}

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

  @BeforeAll
  static void start() throws Exception {
    Path credentials = directory.resolve("credentials");
    Files.write(
        credentials,
        List.of(
            "r reader " + DrawnSecret.kept(READER),
            "a administrator " + DrawnSecret.kept(ADMINISTRATOR)));
    String members = "1@127.0.0.1:" + FreePorts.next() + ",2@127.0.0.1:" + FreePorts.next();
    List<URI> addresses =
        List.of(start("1", members, credentials), start("2", members, credentials));
    await()
        .atMost(Duration.ofMinutes(1))
        .until(() -> ELECTORS.stream().map(LeaderElector::registrar).anyMatch(Optional::isPresent));
    int leads = ELECTORS.get(0).registrar().isPresent() ? 0 : 1;
    leader = addresses.get(leads);
    standby = addresses.get(1 - leads);
    Operation<String> fill =
        edit -> {
          for (String id : IDS) {
            edit.put(NOTE, new Secret(id, "open"));
          }
          edit.put(RAW, "b\0\u00ff");
          edit.put(RAW, "h".repeat(100_000));
          edit.put(SECRET, new Secret("key", "hunter2"));
          edit.put(RecordType.of(SetAside.KIND, new Latin1(), any -> "secret/old"), "hunter2");
          edit.audit("secret set", SECRET, "key", "to hunter2");
          edit.audit("note set", NOTE, "big", "to open");
          return "";
        };
    ELECTORS.get(leads).registrar().orElseThrow().applyAndWait(fill, Principal.MASTER).result();
  }

  private static URI start(String id, String members, Path credentials) throws Exception {
    Map<String, String> log = Map.of("log_replica_id", id, "log_members", members);
    LeaderElector elector =
        LeaderElector.on("replicated_log", directory.resolve(id), log)
            .address("master-" + id)
            .types(SECRET, NOTE, RAW)
            .start();
    ELECTORS.add(elector);
    Map<String, String> admin =
        Map.of("port", "0", "credentials", credentials.toString(), "private_kinds", "secret");
    return AdminServer.start(elector, admin).address();
  }

  @AfterAll
  static void stop() {
    ELECTORS.forEach(LeaderElector::close);
  }

  @Test
  void kindsAreCounted() throws Exception {
    JsonNode all = read("/records");
    assertThat(all.at("/kinds/note").asInt()).isEqualTo(IDS.size());
    assertThat(all.at("/kinds/secret").asInt()).isEqualTo(1);
    assertThat(all.get("records")).isEmpty();
    assertThat(ids("kind=none")).isEmpty();
  }

  @Test
  void pagesHoldEachIdOnceAndEachIdFindsItsRecord() throws Exception {
    String after = "";
    for (int from = 0; from < IDS.size(); from += 3) {
      JsonNode page = read("/records?kind=note&limit=3&after=" + URLEncoder.encode(after, UTF_8));
      assertThat(page.findValuesAsText("id")).isEqualTo(IDS.subList(from, from + 3));
      assertThat(page.get("more").asBoolean()).isEqualTo(from + 3 < IDS.size());
      after = IDS.get(from + 2);
    }
    for (String id : IDS) {
      assertThat(ids("kind=note&id=" + URLEncoder.encode(id, UTF_8))).containsExactly(id);
    }
    assertThat(ids("kind=note&id=bi")).isEmpty();
  }

  @Test
  void searchIsLiteralAndIgnoresCase() throws Exception {
    assertThat(ids("kind=note&search=IG")).containsExactly("Big", "big");
    assertThat(ids("kind=note&search=IG&after=Big")).containsExactly("big");
    assertThat(ids("kind=note&search=.")).containsExactly("..");
  }

  @Test
  void valuesComeAsStoredAndLongOnesAreCut() throws Exception {
    JsonNode page = read("/records?kind=raw").get("records");
    assertThat(page.at("/0/base64").binaryValue()).containsExactly('b', 0, 0xff);
    assertThat(page.at("/1/base64").binaryValue()).hasSize(1024);
    assertThat(page.at("/1/bytes").asInt()).isEqualTo(100_000);
    assertThat(read("/records?kind=raw&id=h").at("/records/0/base64").binaryValue())
        .hasSize(65_536);
  }

  @ParameterizedTest
  @ValueSource(strings = {"secret", "secret&id=key", SetAside.KIND, "audit"})
  void onlyAnAdministratorSeesPrivateValues(String kind) throws Exception {
    JsonNode hidden = read("/records?kind=" + kind).get("records");
    assertThat(hidden).isNotEmpty().allSatisfy(record -> assertThat(record).hasSize(1));
    assertThat(read(leader, "/records?kind=" + kind, ADMINISTRATOR).findValues("base64"))
        .anySatisfy(value -> assertThat(value.binaryValue()).asString(UTF_8).contains("hunter2"));
  }

  @Test
  void theHistoryHidesTheDetailsOfPrivateKinds() throws Exception {
    assertThat(read("/history").toString())
        .contains("secret set", "(hidden)", "to open")
        .doesNotContain("hunter2");
    assertThat(read(leader, "/history", ADMINISTRATOR).toString()).contains("to hunter2");
  }

  @Test
  void aStandbyAnswersFromItsCopy() throws Exception {
    await()
        .ignoreExceptions()
        .until(() -> read(standby, "/records", READER).at("/kinds/secret").asInt() == 1);
    JsonNode page = read(standby, "/records?kind=secret", READER);
    assertThat(page.has("ageMillis")).isTrue();
    assertThat(page.get("records")).hasToString("[{\"id\":\"key\"}]");
  }

  @ParameterizedTest
  @ValueSource(strings = {"search=a", "kind=", "kind=A", "kind=raw&id=", "kind=raw&limit=1001"})
  void malformedQueriesAreRefused(String query) throws Exception {
    assertThat(send(leader, "/records?" + query, READER).statusCode()).isEqualTo(400);
  }

  private static List<String> ids(String query) throws Exception {
    return read("/records?" + query).findValuesAsText("id");
  }

  private static JsonNode read(String path) throws Exception {
    return read(leader, path, READER);
  }

  private static JsonNode read(URI master, String path, String secret) throws Exception {
    HttpResponse<String> response = send(master, path, secret);
    assertThat(response.statusCode()).as(response.body()).isEqualTo(200);
    return new ObjectMapper().readTree(response.body());
  }

  private static HttpResponse<String> send(URI master, String path, String secret)
      throws Exception {
    return Requests.send("GET", master.resolve(path), "", "Authorization", "Bearer " + secret);
  }
}
