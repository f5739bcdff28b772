package io.registrar.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.registrar.admin.AdminServer;
import io.registrar.fixture.sql.PostgresServer;
import io.registrar.leader.LeaderElector;
import io.registrar.leader.RegistrarFlags;
import io.registrar.record.Migration;
import io.registrar.record.RecordType;
import io.registrar.record.Registry;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * An operator's day with a program that has its own {@code agent} and {@code quota}, and a
 * migration.
 */
@Tag("slow")
class OwnKindsOperatedTest {
  private static final Duration LONG = Duration.ofMinutes(1);

  record Own(String name, int slots) {}

  private static final RecordType<Own> AGENT = RecordType.json("agent", Own.class, Own::name);
  private static final RecordType<Own> QUOTA = RecordType.json("quota", Own.class, Own::name);

  @TempDir private Path home;

  private static LeaderElector start(String flags) {
    return RegistrarFlags.parse(flags.split(" "))
        .elector()
        .types(AGENT, QUOTA)
        .migrations(Migration.of(1, "unknown to the command"))
        .start();
  }

  @Test
  void repairBackupRestoreMoveAndFailover() throws Exception {
    OperatorShell shell = new OperatorShell(home);
    try (LeaderElector first = start("--registry=leveldb --work_dir=" + home.resolve("first"))) {
      first
          .awaitLead(LONG)
          .applyAndWait(
              edit -> {
                edit.put(AGENT, new Own("a", 1));
                edit.put(QUOTA, new Own("q", 2));
                return true;
              })
          .result();
      shell.set(
          "M",
          AdminServer.start(first, Map.of("port", "0", "allow_repairs", "true"))
              .address()
              .toString());
      shell.run("echo '{\"name\":\"b\",\"slots\":3}' | registrar put agent b - --master=$M");
      assertThat(shell.run("registrar verify --master=$M")).contains("no problems found");
      assertThat(shell.run("curl -s $M/registry")).contains("\"agent\":[{\"id\":\"a\",\"bytes\"");
      shell.run("registrar snapshot save backup --master=$M");
    }
    shell.run(
        "registrar snapshot restore backup --registry=leveldb --registry_name=registry --work_dir=restored");
    Files.writeString(
        home.resolve("flags"), "registry=leveldb\nwork_dir=" + home.resolve("restored"));
    PostgresServer server = PostgresServer.shared();
    String database =
        "--registry=jdbc"
            + server.options(server.url(server.createDatabase())).entrySet().stream()
                .map(it -> " --" + it)
                .collect(Collectors.joining());
    shell.set("DATABASE", database);
    shell.run("registrar migrate --from=flags $DATABASE");

    try (LeaderElector one = start(database + " --work_dir=" + home.resolve("one"))) {
      one.awaitLead(LONG);
      try (LeaderElector other = start(database + " --work_dir=" + home.resolve("other"))) {
        assertThat(other.current(LONG).count(AGENT)).isEqualTo(2);
        one.standDown();
        Registry records = other.awaitLead(LONG).registry();
        assertThat(records.all(AGENT)).containsExactly(new Own("a", 1), new Own("b", 3));
        assertThat(records.all(QUOTA)).containsExactly(new Own("q", 2));
      }
    }
  }
}
