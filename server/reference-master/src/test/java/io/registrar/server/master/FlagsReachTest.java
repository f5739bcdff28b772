package io.registrar.server.master;

import static java.time.Duration.ofDays;
import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.abort;

import io.registrar.admin.internal.access.AccessRules;
import io.registrar.admin.internal.access.Permission;
import io.registrar.admin.internal.config.AdminSettings;
import io.registrar.admin.internal.config.LogLevel;
import io.registrar.failover.RateLimit;
import io.registrar.failover.RemovalShare;
import io.registrar.fixture.net.FreePorts;
import io.registrar.fixture.tls.CertificateAuthority;
import io.registrar.leader.AfterLostLead;
import io.registrar.memory.InMemoryStorageProvider;
import io.registrar.operation.RegisterAgent;
import io.registrar.server.master.flag.FlagReader;
import io.registrar.snapshot.BackupOptions;
import io.registrar.spi.RecordKey;
import io.registrar.spi.StorageCatalog;
import java.io.IOException;
import java.net.BindException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Each flag of the master reaches the part of a running master that acts on it. Other tests show
 * what that part then does.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class FlagsReachTest {
  private static final String SECOND_LOOPBACK = "127.0.0.2";

  private final List<Row> rows = new ArrayList<>();

  /** The flags that one master gets together, which saves time. No two have the same value. */
  private final Map<String, String> together = new HashMap<>();

  /** What each row has read from a master, by that master's flags. */
  private final Map<Map<String, String>, Map<String, Object>> readings = new HashMap<>();

  /** A master reads as expected with the one set of flags, and otherwise with the other. */
  private record Row(
      String flag,
      Function<InspectedMaster, Object> read,
      Object expected,
      Map<String, String> with,
      Map<String, String> without) {
    @Override
    public String toString() {
      return "--" + flag;
    }
  }

  Stream<Row> rowsOfOneMaster() {
    return rows.stream().filter(row -> row.with().equals(together));
  }

  Stream<Row> otherRows() {
    return rows.stream().filter(row -> !row.with().equals(together));
  }

  @ParameterizedTest
  @MethodSource("rowsOfOneMaster")
  void aFlagReachesWhatItSets(Row row) throws Exception {
    assertReaches(row);
  }

  @ParameterizedTest
  @MethodSource("otherRows")
  @Tag("slow")
  void soDoesOneThatNeedsAMasterOfItsOwn(Row row) throws Exception {
    if (row.flag().equals("ip")) {
      requireSecondLoopback();
    }
    assertReaches(row);
  }

  private void assertReaches(Row row) throws Exception {
    assertThat(readingsWith(row.with()).get(row.flag())).isEqualTo(row.expected());
    assertThat(readingsWith(row.without()).get(row.flag()))
        .as("without the flag")
        .isNotEqualTo(row.expected());
  }

  @Test
  void everyFlagHasARow() {
    String help = new FlagReader(StorageCatalog.of(List.of(new InMemoryStorageProvider()))).help();
    String ofMaster = help.substring(0, help.indexOf("\nStorages on the class path"));
    var flags = Pattern.compile("(?m)^  --(\\w+)=").matcher(ofMaster).results();

    assertThat(rows.stream().map(Row::flag))
        .containsExactlyInAnyOrderElementsOf(flags.map(it -> it.group(1)).toList());
  }

  @BeforeAll
  void fillTheTable(@TempDir Path files) throws Exception {
    ofTheRegistrar(files);
    ofTheElector();
    ofAgents();
    ofAddresses();
    ofAccess(files);
    ofRetention(files);
    // Main sets the level of the whole process, so MainTest follows it from here.
    row("log_level", "error", it -> it.flags().logLevel(), LogLevel.ERROR);
    Path file = Files.writeString(files.resolve("flags"), "registry_queue_capacity=78\n");
    alone("flags_file", file, it -> it.registrar().queueCapacity(), 78, Map.of());
  }

  private void ofTheRegistrar(Path files) {
    alone("registry", "in_memory", it -> it.storage().provider().name(), "in_memory", Map.of());
    Path work = files.resolve("work");
    row(
        "work_dir",
        work,
        it ->
            List.of(
                it.storage().settings().workDirectory(),
                it.registrar().witness().orElseThrow().file().getParent()),
        List.of(work, work));
    row("registry_name", "east", it -> it.storage().settings().registry().text(), "east");
    row("registry_fetch_timeout", "71secs", it -> it.registrar().fetchTimeout(), ofSeconds(71));
    row("registry_store_timeout", "72secs", it -> it.registrar().storeTimeout(), ofSeconds(72));
    row(
        "registry_operation_limit",
        "73secs",
        it -> it.registrar().operationLimit(),
        Optional.of(ofSeconds(73)));
    row("registry_queue_capacity", 74, it -> it.registrar().queueCapacity(), 74);
    row(
        "registry_set_aside",
        "agent/a1",
        it -> it.registrar().setAside(),
        Set.of(new RecordKey("agent", "a1")));
    row("audit_retention", "75days", it -> it.registrar().decisionsKept(), ofDays(75));
  }

  private void ofTheElector() {
    row("standby_copy_age", "76secs", it -> it.elector("copyAge"), ofSeconds(76));
    row("after_lost_lead", "standby", it -> it.elector("afterLostLead"), AfterLostLead.STANDBY);
    String port = "127.0.0.1:" + FreePorts.next();
    row(
        "crash_detection",
        port,
        it -> ((Optional<?>) it.elector("crashDetection")).map(Object::toString),
        Optional.of(port));
    alone("never_lead", true, it -> it.elector("neverLeads"), true, Map.of());
    alone(
        "allow_repairs",
        true,
        it -> List.of(it.elector("awaitsRepair"), it.port().repairs()),
        List.of(true, AdminSettings.Repairs.ALLOWED),
        Map.of());
  }

  private void ofAgents() {
    row(
        "agent_reregister_timeout",
        "81mins",
        it -> it.failover().reregisterTimeout(),
        ofMinutes(81));
    row(
        "recovery_agent_removal_limit",
        "50%",
        it -> it.failover().removalLimit(),
        new RemovalShare(0.5));
    row(
        "agent_removal_rate_limit",
        "3/82mins",
        it -> it.failover().removalRate(),
        Optional.of(new RateLimit(3, ofMinutes(82))));
    row("registry_gc_interval", "83mins", it -> it.failover().pruneInterval(), ofMinutes(83));
    row("registry_max_agent_age", "84days", it -> it.failover().maxAge(), ofDays(84));
    row("registry_max_agent_count", 85, it -> it.failover().maxCount(), 85);
    row("registry_strict", true, InspectedMaster::unknownAgents, RegisterAgent.Unknown.REFUSE);
  }

  private void ofAddresses() {
    alone("ip", SECOND_LOOPBACK, it -> it.address().getHost(), SECOND_LOOPBACK, Map.of());
    int port = FreePorts.next();
    row("port", port, it -> it.address().getPort(), port);
    row("advertise_ip", "127.0.0.3", it -> advertised(it).getHost(), "127.0.0.3");
    row("advertise_port", 86, it -> advertised(it).getPort(), 86);
    alone(
        "hostname",
        "east.localhost",
        it -> List.of(advertised(it).getHost(), it.registrar().master().hostname()),
        List.of("east.localhost", "east.localhost"),
        Map.of());
  }

  private static URI advertised(InspectedMaster master) {
    return URI.create(master.registrar().master().address());
  }

  private void ofAccess(Path files) throws Exception {
    Path credentials = files.resolve("credentials");
    Keys.ofEachRole(credentials);
    row("credentials", credentials, it -> it.port().access().credentials().isPresent(), true);
    Map<String, String> logins = Map.of("credentials", credentials.toString());
    Function<InspectedMaster, Object> enforced = it -> it.port().access().enforced();
    alone(
        "authenticate_agents",
        true,
        enforced,
        Set.of(Permission.REGISTER, Permission.CHANGE_AGENT),
        logins);
    alone(
        "authenticate_http_readonly",
        true,
        enforced,
        Set.of(Permission.READ, Permission.READ_AGENT),
        logins);
    alone(
        "authenticate_http_readwrite",
        true,
        enforced,
        Set.of(Permission.CHANGE, Permission.CHANGE_AGENT, Permission.ADMINISTER),
        logins);
    alone(
        "local_administration",
        true,
        it -> it.port().access().administration(),
        AccessRules.Administration.LOCAL,
        Map.of());
    row("http_hosts", "west.localhost", it -> it.port().access().hosts(), Set.of("west.localhost"));

    var issued = new CertificateAuthority(files).issue("master", "127.0.0.1");
    Map<String, String> tls =
        Map.of("tls_cert", issued.certificate().toString(), "tls_key", issued.key().toString());
    for (String flag : List.of("tls_cert", "tls_key")) { // neither is accepted alone
      rows.add(new Row(flag, it -> it.address().getScheme(), "https", tls, Map.of()));
    }
    alone(
        "tls_ca",
        issued.authority(),
        it -> it.port().access().tls().map(own -> own.trustsClientCertificates()),
        Optional.of(true),
        tls);
    alone(
        "tls_support_downgrade",
        true,
        it -> it.port().access().plain(),
        AccessRules.Plain.ACCEPTED,
        tls);
  }

  private void ofRetention(Path files) {
    Path backups = files.resolve("backups");
    row("backup_dir", backups, backups(BackupOptions::directory), Optional.of(backups));
    row("backup_interval", "87mins", backups(BackupOptions::interval), Optional.of(ofMinutes(87)));
    row("backup_keep", 88, backups(BackupOptions::keep), Optional.of(88));
    Path audit = files.resolve("audit");
    row("audit_file", audit, it -> it.port().retention().auditFile(), Optional.of(audit));
  }

  private static Function<InspectedMaster, Object> backups(Function<BackupOptions, Object> part) {
    return it -> it.port().retention().backups().map(part);
  }

  private void row(
      String flag, Object value, Function<InspectedMaster, Object> read, Object expected) {
    together.put(flag, value.toString());
    rows.add(new Row(flag, read, expected, together, Map.of()));
  }

  /** For a flag that would hide another, or that could be taken for another. */
  private void alone(
      String flag,
      Object value,
      Function<InspectedMaster, Object> read,
      Object expected,
      Map<String, String> needs) {
    Map<String, String> with = new HashMap<>(needs);
    with.put(flag, value.toString());
    rows.add(new Row(flag, read, expected, with, needs));
  }

  private Map<String, Object> readingsWith(Map<String, String> flags) throws Exception {
    if (!readings.containsKey(flags)) {
      Map<String, Object> read = new HashMap<>();
      try (InspectedMaster master = new InspectedMaster(flags)) {
        rows.stream()
            .filter(row -> row.with().equals(flags) || row.without().equals(flags))
            .forEach(row -> read.put(row.flag(), row.read().apply(master)));
      }
      readings.put(flags, read);
    }
    return readings.get(flags);
  }

  private static void requireSecondLoopback() throws IOException {
    try (Socket socket = new Socket()) {
      socket.bind(new InetSocketAddress(SECOND_LOOPBACK, 0));
    } catch (BindException e) {
      abort("the loopback interface lacks the address " + SECOND_LOOPBACK + ": " + e);
    }
  }
}
