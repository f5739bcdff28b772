package io.registrar.server.fleet;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;

import io.registrar.fixture.net.Requests;
import io.registrar.fixture.sql.PostgresServer;
import io.registrar.fixture.zookeeper.Quorum;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * One store, and a master after the other on it, each on a machine that speaks another language.
 */
@Tag("long")
@Timeout(value = 900, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class LocalesTest {
  /** Three have digits of their own; some have a charset that lacks them. */
  private static final List<String> LANGUAGES =
      List.of("C", "fa_IR", "ar_EG", "bn_BD", "tr_TR", "de_DE", "ar_EG.utf8", "C");

  /** Runs a command without the options by which a child inherits the tests' locale and charset. */
  private static final String FORGET =
      "for a; do shift; case $a in -Duser.*|-D*.encoding=*) ;; *) set -- \"$@\" \"$a\";; esac; done;"
          + " exec \"$@\"";

  @TempDir private Path directory;

  @BeforeAll
  static void theMachineKnowsThem() throws IOException {
    Process process = new ProcessBuilder("locale", "-a").start();
    String known = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assumeThat(known.lines().toList())
        .as("without the locales (Debian's locales-all) every program here speaks English")
        .containsAll(LANGUAGES);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "--registry=replicated_log",
        "--registry=leveldb --leveldb_engine=native",
        "--registry=leveldb --leveldb_engine=java"
      })
  void everyRecordIsThereUnderEachLanguage(String storage) throws Exception {
    lead(List.of(storage.split(" ")));
  }

  @Test
  void zooKeeperKeepsEveryRecordUnderEachLocale() throws Exception {
    try (Quorum servers = Quorum.start(10)) {
      lead(List.of("--registry=zookeeper", "--zk=zk://" + servers.addresses() + "/masters"));
    }
  }

  @Test
  void postgreSqlKeepsEveryRecordUnderEachLocale() throws Exception {
    PostgresServer server = PostgresServer.shared();
    lead(
        List.of(
            "--registry=jdbc",
            "--jdbc_url=" + server.url(server.createDatabase()),
            "--jdbc_user=" + PostgresServer.USER,
            "--jdbc_password_file=" + server.passwordFile()));
  }

  private void lead(List<String> storage) throws Exception {
    List<String> flags = new ArrayList<>(storage);
    flags.addAll(List.of("--port=0", "--work_dir=" + directory.resolve("work")));
    for (int i = 0; i < LANGUAGES.size(); i++) {
      List<String> launcher =
          List.of("env", "LC_ALL=" + LANGUAGES.get(i), "sh", "-c", FORGET, "sh");
      try (ChildMaster master =
          new ChildMaster(ChildMaster.command(flags).by(launcher)).leading()) {
        for (int earlier = 0; earlier < i; earlier++) {
          assertThat(ask(master, "GET", earlier))
              .as("written under %s, read under %s", LANGUAGES.get(earlier), LANGUAGES.get(i))
              .isEqualTo(200);
        }
        assertThat(ask(master, "PUT", i)).isEqualTo(201);
        assertThat(master.terminate()).isZero();
      }
    }
  }

  private int ask(ChildMaster master, String method, int agent) throws Exception {
    URI uri = master.address().resolve("/agents/a" + agent);
    String body = "{\"hostname\":\"host-" + agent + "\",\"port\":5051}";
    return Requests.send(method, uri, method.equals("PUT") ? body : "").statusCode();
  }
}
