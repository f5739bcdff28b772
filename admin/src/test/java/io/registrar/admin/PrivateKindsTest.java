package io.registrar.admin;

import static io.registrar.admin.DecodedAnswers.ask;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.javalin.http.Handler;
import io.javalin.http.HandlerType;
import io.registrar.Principal;
import io.registrar.RequestKey;
import io.registrar.admin.EmbeddedMaster.Note;
import io.registrar.admin.internal.AdminPort;
import io.registrar.admin.internal.access.Identity;
import io.registrar.admin.internal.access.Permission;
import io.registrar.admin.internal.config.EmbedderOptions;
import io.registrar.admin.internal.http.Caller;
import io.registrar.admin.internal.http.ErrorMapper;
import io.registrar.admin.internal.http.RequestException;
import io.registrar.admin.internal.http.Resource;
import io.registrar.admin.internal.route.Extension;
import io.registrar.internal.registrar.request.Receipt;
import io.registrar.internal.tools.login.DrawnSecret;
import io.registrar.internal.tools.login.Role;
import io.registrar.leader.ElectorBuilder;
import io.registrar.leader.LeaderElector;
import io.registrar.memory.SharedMemory;
import io.registrar.record.AuditEntry;
import io.registrar.record.RecordType;
import io.registrar.record.SetAside;
import io.registrar.spi.OptionSpelling;
import io.registrar.spi.UnavailableException;
import io.registrar.testing.ForwardingStorage;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Walks over all routes, in each state in which a master may have a private value to tell. */
@Tag("slow")
class PrivateKindsTest {
  private static final ConditionFactory SOON = await().atMost(Duration.ofMinutes(1));
  private static final String VALUE = "hunter2";
  private static final String OPERATOR = DrawnSecret.draw();
  private static final String ADMINISTRATOR = DrawnSecret.draw();
  private static final List<String> QUERIES =
      List.of(
          "",
          "?id=key",
          "?records=false",
          "?kind=note",
          "?kind=secret",
          "?kind=%73ecret&id=key",
          "?kind=note&kind=secret",
          "?kind=" + SetAside.KIND,
          "?kind=" + Receipt.KIND,
          "?kind=" + AuditEntry.TYPE.kind(),
          "?kind=" + AuditEntry.DECISION.kind());

  @TempDir private Path work;
  private final SharedMemory memory = new SharedMemory();
  private Map<String, String> options = Map.of();

  record Choosy(String id, String text) {
    Choosy {
      throw new IllegalStateException("not acceptable: " + text);
    }
  }

  @BeforeEach
  void logins() throws Exception {
    Path file = work.resolve("credentials");
    Files.write(
        file,
        List.of(
            "o operator " + DrawnSecret.kept(OPERATOR),
            "a administrator " + DrawnSecret.kept(ADMINISTRATOR)));
    options = Map.of("port", "0", "credentials", file.toString(), "private_kinds", "secret");
  }

  @Test
  void aLeaderAndItsStandbyTellOnlyAdministrators() throws Exception {
    try (EmbeddedMaster leader = filled();
        EmbeddedMaster standby = new EmbeddedMaster(on("standby"), options)) {
      standby.awaitStatus("/health/in-order", 200);

      assertThat(leaks(leader)).isEmpty();
      assertThat(leaks(standby)).isEmpty();
      for (String path :
          List.of(
              "/registry",
              "/snapshot",
              "/watch",
              "/history",
              "/records?kind=secret",
              "/records?kind=" + Receipt.KIND)) {
        assertThat(ask(leader.admin.address(), "GET", path, ADMINISTRATOR)).contains(VALUE);
      }
    }
  }

  @Test
  void aMasterThatCannotReadARecordNamesItWithoutItsValue() throws Exception {
    ElectorBuilder older =
        on("older").types(RecordType.json("secret", Choosy.class, Choosy::id)).endIfUnreadable();
    try (EmbeddedMaster leader = filled();
        EmbeddedMaster standby = new EmbeddedMaster(older.start(), options)) {
      URI port = standby.admin.address();
      SOON.until(() -> ask(port, "GET", "/status", OPERATOR).contains("cannot be read"));
      assertThat(leaks(standby)).isEmpty();

      leader.elector.close();
      SOON.until(() -> ask(port, "GET", "/master", OPERATOR).contains("no master leads"));
      assertThat(leaks(standby)).isEmpty();
      assertThat(ask(port, "GET", "/status", OPERATOR)).contains("trouble", "record secret/");
    }
  }

  @Test
  void aNewRouteIsForAdministrators() throws Exception {
    Resource careless =
        routes ->
            routes
                .get("/new", Permission.READ, ctx -> ctx.result(VALUE))
                .local(HandlerType.POST, "/status", Permission.CHANGE, ctx -> ctx.result(VALUE))
                .get(
                    "/failing",
                    Permission.READ,
                    ctx -> {
                      throw new RequestException(409, VALUE);
                    });
    try (AdminPort port =
        new AdminPort(
            EmbedderOptions.read(options, OptionSpelling.KEYS, List.of(EmbeddedMaster.SECRETS)))) {
      URI at = serve(port, careless);
      for (String route : List.of("GET /new", "POST /status", "GET /failing")) {
        String[] parts = route.split(" ", 2);
        assertThat(ask(at, parts[0], parts[1], OPERATOR)).startsWith("403").doesNotContain(VALUE);
        assertThat(ask(at, parts[0], parts[1], ADMINISTRATOR)).contains(VALUE);
      }
    }
  }

  @Test
  void openReadsDoNotOpenPrivateValues() throws Exception {
    options = new HashMap<>(options);
    options.put("authenticate_http_readonly", "false");
    try (EmbeddedMaster leader = filled()) {
      for (String path : List.of("/registry", "/snapshot", "/watch", "/history", "/records")) {
        for (String query : QUERIES) {
          assertThat(ask(leader.admin.address(), "GET", path + query, "unknown"))
              .as(path + query)
              .doesNotContain(VALUE);
        }
      }
      assertThat(leader.status("GET", "/watch?records=true")).isEqualTo(401);
      assertThat(leader.status("GET", "/snapshot?kind=note")).isEqualTo(200);
    }
  }

  @Test
  void onlyAdministratorsReadReasons() throws Exception {
    // A standby quotes the address of a leader that has no admin port.
    try (LeaderElector leader = on("leader").address("rpc://" + VALUE).start()) {
      SOON.until(() -> leader.registrar().isPresent());
      try (EmbeddedMaster standby =
              new EmbeddedMaster(on("standby"), options).awaitStatus("/health/in-order", 200);
          var trouble = standby.elector.outOfOrder(VALUE)) {
        URI port = standby.admin.address();
        for (String path : List.of("/status", "/master", "/upgrade")) {
          SOON.alias(path).until(() -> ask(port, "GET", path, ADMINISTRATOR).contains(VALUE));
          assertThat(ask(port, "GET", path, OPERATOR)).as(path).doesNotContain(VALUE);
        }
        for (String path : List.of("/health/in-order", "/health/ready", "/redirect")) {
          assertThat(ask(port, "GET", path, "unknown")).as(path).doesNotContain(VALUE);
        }
      }
    }
  }

  @Test
  void onlyAdministratorsReadWhyAStorageIsNotUpgraded() throws Exception {
    var storage =
        new ForwardingStorage(memory.open()) {
          @Override
          public void upgrade(int level, Duration timeout) throws UnavailableException {
            throw new UnavailableException(VALUE);
          }
        };
    try (var leader =
        new EmbeddedMaster(
            LeaderElector.on("memory", work.resolve("leader"), () -> storage), options)) {
      URI port = leader.awaitLeads().admin.address();
      SOON.until(() -> ask(port, "GET", "/upgrade", ADMINISTRATOR).contains(VALUE));
      assertThat(ask(port, "GET", "/upgrade", OPERATOR)).contains("waitsFor").doesNotContain(VALUE);
    }
  }

  @Test
  void aStreamTellsNothingMoreToSomebodyWhoIsNoAdministrator() throws Exception {
    var settings =
        EmbedderOptions.read(options, OptionSpelling.KEYS, List.of(EmbeddedMaster.SECRETS));
    try (AdminPort port = new AdminPort(settings)) {
      Handler demoted =
          ctx -> {
            Runnable recheck = port.access().recheck(ctx);
            Files.writeString(
                work.resolve("credentials"), "a operator " + DrawnSecret.kept(ADMINISTRATOR));
            settings.access().readAgain();
            recheck.run();
          };
      Handler broken =
          ctx -> {
            Caller.setIdentity(ctx, new Identity("o", Role.OPERATOR, Identity.Speaks.FOR_ITSELF));
            ctx.result(ErrorMapper.reason(new RequestException(503, VALUE), ctx));
          };
      URI at =
          serve(
              port,
              routes ->
                  routes
                      .get("/demoted", Permission.READ, demoted)
                      .get("/broken", Permission.READ, broken));

      assertThat(ask(at, "GET", "/broken", ADMINISTRATOR)).startsWith("200").doesNotContain(VALUE);
      assertThat(ask(at, "GET", "/demoted", ADMINISTRATOR)).startsWith("403");
    }
  }

  private static URI serve(AdminPort port, Resource resource) throws Exception {
    Extension extension =
        new Extension() {
          @Override
          public Collection<Resource> resources() {
            return List.of(resource);
          }
        };
    return port.server(extension).start();
  }

  private ElectorBuilder on(String name) {
    return EmbeddedMaster.on(memory, work.resolve(name));
  }

  private EmbeddedMaster filled() throws Exception {
    EmbeddedMaster leader = new EmbeddedMaster(on("leader"), options).awaitLeads();
    leader
        .elector
        .registrar()
        .orElseThrow()
        .applyAndWait(
            edit -> {
              edit.put(EmbeddedMaster.SECRETS, new Note("key", VALUE));
              edit.put(EmbeddedMaster.NOTES, new Note("key", "open"));
              edit.put(
                  RecordType.json(SetAside.KIND, Note.class, Note::id),
                  new Note("secret/old", VALUE));
              edit.decision("set", EmbeddedMaster.SECRETS, "key", "to " + VALUE);
              return RequestKey.of("", "key", "").once(String.class, again -> VALUE).perform(edit);
            },
            Principal.MASTER)
        .result();
    return leader;
  }

  /** The requests that give the value to the highest role below the administrator, or to nobody. */
  private static List<String> leaks(EmbeddedMaster master) throws Exception {
    List<String> leaks = new ArrayList<>();
    JsonNode paths = new ObjectMapper().readTree(master.get("/openapi.json").body()).get("paths");
    assertThat(paths.size()).isGreaterThan(25);
    for (Map.Entry<String, JsonNode> path : paths.properties()) {
      for (Map.Entry<String, JsonNode> route : path.getValue().properties()) {
        for (String query : QUERIES) {
          String method = route.getKey().toUpperCase(Locale.ROOT);
          String target = path.getKey().replaceAll("[{]\\w+}", "9") + query;
          for (String secret : List.of(OPERATOR, "unknown")) {
            if (ask(master.admin.address(), method, target, secret).contains(VALUE)) {
              leaks.add(method + " " + target);
            }
          }
        }
      }
    }
    return leaks;
  }
}
