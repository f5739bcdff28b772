package io.registrar.server.master.flag;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.registrar.admin.internal.config.LogLevel;
import io.registrar.failover.FailoverOptions;
import io.registrar.failover.RateLimit;
import io.registrar.failover.RemovalShare;
import io.registrar.internal.elector.settings.ElectorOptions;
import io.registrar.memory.InMemoryStorageProvider;
import io.registrar.operation.RegisterAgent;
import io.registrar.spi.StorageCatalog;
import io.registrar.spi.StorageOption;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class FlagReaderTest {
  private static final StorageOption<Integer> SHARDS =
      StorageOption.integer("sharded_shard_count", "How many shards.", 1, 9).orElse("3");

  private final FlagReader reader =
      new FlagReader(
          StorageCatalog.of(List.of(new InMemoryStorageProvider(), new ShardedProvider(SHARDS))));

  @TempDir private Path directory;

  @Test
  void theDefaultsAreThoseOfApacheMesos() throws UsageException {
    MasterFlags flags = read("--registry=in_memory");
    assertThat(flags.admin().listen().ip().getHostAddress()).isEqualTo("127.0.0.1");
    assertThat(flags.admin().listen().port()).isEqualTo(5050);
    assertThat(flags.fetchTimeout()).isEqualTo(Duration.ofMinutes(1));
    assertThat(flags.storeTimeout()).isEqualTo(Duration.ofSeconds(20));
    assertThat(flags.elector().find(ElectorOptions.OPERATION_LIMIT)).isEmpty();
    assertThat(flags.settings().registry().text()).isEqualTo("registry");
    assertThat(flags.workDirectory()).isInstanceOf(WorkDirectory.Temporary.class);
    assertThat(flags.logLevel()).isEqualTo(LogLevel.INFO);
    assertThat(flags.failover()).isEqualTo(FailoverOptions.DEFAULT);
    assertThat(flags.unknownAgents()).isEqualTo(RegisterAgent.Unknown.ADMIT);
  }

  @ParameterizedTest
  @ValueSource(strings = {"--ip=0.0.0.0", "--ip=10.0.0.1", "--credentials=c", "--tls_ca=ca.pem"})
  void anExposedPortNeedsAChoiceOfLogins(String flag) {
    assertThatThrownBy(() -> read("--registry=in_memory", flag, "--authenticate_agents=false"))
        .isInstanceOf(UsageException.class)
        .hasMessageContainingAll(
            "authenticate_agents=false\n",
            "authenticate_http_readonly=true|false\n",
            "authenticate_http_readwrite=true|false\n");
    assertThatThrownBy(() -> read("--registry=in_memory", flag, "--authenticate_agents=true|false"))
        .isInstanceOf(UsageException.class)
        .hasMessageContainingAll("authenticate_agents", "'true|false'");
  }

  @Test
  void aPublicPortMayBeLeftOpenOnPurpose() throws UsageException {
    MasterFlags flags =
        read(
            "--registry=in_memory",
            "--ip=10.0.0.1",
            "--authenticate_agents=false",
            "--authenticate_http_readonly=false",
            "--authenticate_http_readwrite=false");
    assertThat(flags.admin().access().enforced()).isEmpty();
  }

  @Test
  void twoValuesOfAFlagAreRefusedByTheirLines() throws Exception {
    Path file = Files.writeString(directory.resolve("flags"), "work_dir=/one\n--work-dir = /two\n");
    assertThatThrownBy(() -> read("--registry=in_memory", "--flags_file=" + file))
        .isInstanceOf(UsageException.class)
        .hasMessageContainingAll("work_dir has different values", "line 1", "line 2")
        .hasMessageNotContainingAny("/one", "/two");
  }

  @Test
  void aRepeatedFlagIsHarmlessIfItIsEqualOrOverridden() throws Exception {
    String text = "port=1\nport=2\nwork_dir=/w\n--work-dir = /w\n";
    Path file = Files.writeString(directory.resolve("flags"), text);
    MasterFlags flags = read("--registry=in_memory", "--port=3", "--flags_file=" + file);
    assertThat(flags.admin().listen().port()).isEqualTo(3);
    assertThat(flags.workDirectory().path()).isEqualTo(Path.of("/w"));
  }

  @Test
  void theOperationLimitIsParsed() throws UsageException {
    assertThat(
            read("--registry=in_memory", "--registry_operation_limit=1mins")
                .elector()
                .find(ElectorOptions.OPERATION_LIMIT))
        .contains(Duration.ofMinutes(1));
  }

  @Test
  void agentFailoverFlagsAreParsed() throws UsageException {
    MasterFlags flags =
        read(
            "--registry=in_memory",
            "--agent_removal_rate_limit=1/10mins",
            "--recovery_agent_removal_limit=25%",
            "--registry_strict=true");
    assertThat(flags.failover().removalRate()).contains(new RateLimit(1, Duration.ofMinutes(10)));
    assertThat(flags.failover().removalLimit()).isEqualTo(new RemovalShare(0.25));
    assertThat(flags.unknownAgents()).isEqualTo(RegisterAgent.Unknown.REFUSE);
  }

  @Test
  void dashesAndUnderscoresAreEquivalent() throws UsageException {
    MasterFlags flags =
        read("--registry=in_memory", "--work-dir", "/w", "--registry-store_timeout=500ms");
    assertThat(flags.workDirectory().path()).isEqualTo(Path.of("/w"));
    assertThat(flags.storeTimeout()).isEqualTo(Duration.ofMillis(500));
  }

  @Test
  void aStoragesOwnOptionReachesIt() throws UsageException {
    MasterFlags flags = read("--registry=sharded", "--sharded-shard-count=7");
    assertThat(flags.settings().get(SHARDS)).isEqualTo(7);
    assertThat(read("--registry=sharded").settings().get(SHARDS)).isEqualTo(3);
  }

  @Test
  void theMesosNameOfAFlagIsTakenWhereAStorageHasTheFlag() throws Exception {
    StorageOption<Integer> quorum = StorageOption.integer("log_quorum", "How many.", 1, 9);
    FlagReader ofLog =
        new FlagReader(
            StorageCatalog.of(List.of(new InMemoryStorageProvider(), new ShardedProvider(quorum))));
    Path file = file("quorum=3\n");
    Map<String, String> environment = Map.of("REGISTRAR_FLAGS_FILE", file.toString());
    String[] line = {"--registry=sharded", "--quorum=2"};
    assertThat(ofLog.read(line, environment).orElseThrow().settings().get(quorum)).isEqualTo(2);
    assertThat(
            ofLog
                .read(new String[] {"--registry=sharded"}, environment)
                .orElseThrow()
                .settings()
                .get(quorum))
        .isEqualTo(3);
    assertThatThrownBy(() -> read("--registry=sharded", "--quorum=2"))
        .hasMessageContaining("unknown flag '--quorum'");
  }

  @Test
  void theCommandLineCountsBeforeTheEnvironmentAndThatBeforeTheFile() throws Exception {
    Path file =
        file("# my flags\n\n--registry=in_memory\nport = 1\nlog-level=warn\nip=127.0.0.3\n");
    Map<String, String> environment =
        Map.of(
            "REGISTRAR_FLAGS_FILE", file.toString(),
            "REGISTRAR_PORT", "2",
            "REGISTRAR_LOG_LEVEL", "error");
    MasterFlags flags = reader.read(new String[] {"--port=3"}, environment).orElseThrow();
    assertThat(flags.admin().listen().port()).isEqualTo(3);
    assertThat(flags.logLevel()).isEqualTo(LogLevel.ERROR);
    assertThat(flags.admin().listen().ip().getHostAddress()).isEqualTo("127.0.0.3");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "--registry=oracle      | 'oracle' on the class path: check the name, or add that storage's jar; there are: in_memory, sharded",
        "--regstry=in_memory    | unknown flag '--regstry'; did you mean --registry?",
        "stray                  | is not a flag: write --name=value",
        "--port=http            | --port: a whole number from 0 to 65535 is needed; got 'http'",
        "--port=65536           | got '65536'",
        "--recovery_agent_removal_limit=101% | --recovery_agent_removal_limit: a share must be 0% to 100%",
        "--agent_removal_rate_limit=5 | --agent_removal_rate_limit: '5' is not a rate",
        "--agent_reregister_timeout=-1secs | --agent_reregister_timeout: '-1secs' is not a duration",
        "--registry_max_agent_count=-1 | a whole number from 0",
        "--registry_strict=maybe | is needed; got 'maybe'",
        "--port                 | --port",
        "--port=                | --port",
        "--ip=localhost         | --ip: an IP address such as 127.0.0.1 is needed; got 'localhost'",
        "--ip=300.0.0.1         | got '300.0.0.1'",
        "--registry_fetch_timeout=60 | '60' is not a duration",
        "--registry_fetch_timeout=0secs | more than zero",
        "--registry_store_timeout=-1secs | is not a duration",
        "--registry_queue_capacity=0 | from 1 to",
        "--registry_name=a/b    | a registry's name must be 1 to 64 characters",
        "--log_level=loud       | one of error|warn|info|debug is needed; got 'loud'",
        "--work_dir=            | --work_dir",
        "--flags_file=/nowhere/flags | /nowhere/flags does not exist",
        "--sharded_shard_count=10 | --sharded_shard_count: a whole number from 1 to 9"
      })
  void aFlagThatIsWrongIsNamedWithWhatIsNeeded(String flag, String says) {
    assertThatThrownBy(() -> read(flag))
        .isInstanceOf(UsageException.class)
        .hasMessageContaining(says);
  }

  @Test
  void overriddenValuesAreNotValidated() throws Exception {
    Path file = file("port=none\nregistry=in_memory\n");
    Map<String, String> environment =
        Map.of("REGISTRAR_PORT", "no", "REGISTRAR_FLAGS_FILE", file.toString());
    assertThat(
            reader
                .read(new String[] {"--port=3"}, environment)
                .orElseThrow()
                .admin()
                .listen()
                .port())
        .isEqualTo(3);
  }

  @ParameterizedTest
  @ValueSource(strings = {"tcp://10.96.7.12:5050", "", " "})
  void kubernetesAndEmptyVariablesAreIgnored(String port) throws Exception {
    Path file = file("port=4\nregistry=in_memory\n");
    Map<String, String> environment =
        Map.of("REGISTRAR_PORT", port, "REGISTRAR_FLAGS_FILE", file.toString());
    assertThat(reader.read(new String[0], environment).orElseThrow().admin().listen().port())
        .isEqualTo(4);
  }

  @Test
  void aChoiceIsReadInAnyCaseAndAFlagAloneIsTrue() throws Exception {
    Path file = file("\uFEFFlog_level=WARN\r\nregistry=\"in_memory\"\r\nregistry_strict=True\r\n");
    MasterFlags flags = read("--flags_file=" + file);
    assertThat(flags.logLevel()).isEqualTo(LogLevel.WARN);
    assertThat(flags.unknownAgents()).isEqualTo(RegisterAgent.Unknown.REFUSE);
    assertThat(read("--registry_strict", "--registry=in_memory").unknownAgents())
        .isEqualTo(RegisterAgent.Unknown.REFUSE);
    assertThat(read("--registry_strict", "false", "--registry=in_memory").unknownAgents())
        .isEqualTo(RegisterAgent.Unknown.ADMIT);
  }

  @Test
  void aNameOfThisMasterIsReadOffAUrl() throws Exception {
    assertThat(
            read("--registry=in_memory", "--http_hosts=https://A.example:5050/, b.example,c:80")
                .admin()
                .access()
                .hosts())
        .containsExactlyInAnyOrder("a.example", "b.example", "c");
  }

  @Test
  void aFlagGivenTwiceIsRefused() {
    assertThatThrownBy(() -> read("--work_dir=/a", "--work-dir=/b"))
        .isInstanceOf(UsageException.class)
        .hasMessageContaining("only once");
  }

  @Test
  void anOptionOfAnotherStorageIsRefused() {
    assertThatThrownBy(() -> read("--registry=in_memory", "--sharded_shard_count=2"))
        .isInstanceOf(UsageException.class)
        .hasMessageContaining("--registry=in_memory has no option --sharded_shard_count");
  }

  @Test
  void errorsNameTheirSource() throws IOException {
    assertThatThrownBy(
            () -> reader.read(new String[] {"--ip=127.0.0.1"}, Map.of("REGISTRAR_PORT", "x")))
        .hasMessageContaining("--port")
        .hasMessageContaining("REGISTRAR_PORT");
    Path unknown = file("registry=in_memory\nprot=1\n");
    assertThatThrownBy(() -> read("--flags_file=" + unknown))
        .hasMessageContaining("line 2 of " + unknown)
        .hasMessageContaining("'prot'");
    Path malformed = file("registry\n");
    assertThatThrownBy(() -> read("--flags_file=" + malformed)).hasMessageContaining("name=value");
    Path comment = file("work_dir=/w # where it is\n");
    assertThatThrownBy(() -> read("--flags_file=" + comment))
        .hasMessageContaining("line 1 of " + comment)
        .hasMessageContaining("lines of their own");
    Path nested = file("flags_file=/other\n");
    assertThatThrownBy(() -> read("--flags_file=" + nested)).hasMessageContaining("another");
    Path wrong = file("port=-1\n");
    assertThatThrownBy(() -> read("--flags_file=" + wrong)).hasMessageContaining("line 1 of");
  }

  @Test
  void helpListsEachStorageWithItsOwnOptions() throws UsageException {
    assertThat(reader.read(new String[] {"--port=7", "--help"}, Map.of())).isEmpty();
    assertThat(reader.help())
        .containsSubsequence("--registry=NAME", "--work_dir=PATH", "--registry_fetch_timeout=")
        .containsSubsequence(
            "--registry=in_memory", "--registry=sharded", "--sharded_shard_count=N")
        .contains("How many shards. Default: 3.")
        .containsPattern("POST\\s+/agents/\\{id\\}/admit")
        .contains("Exit status:");
  }

  private MasterFlags read(String... arguments) throws UsageException {
    return reader.read(arguments, Map.of()).orElseThrow();
  }

  private Path file(String content) throws IOException {
    return Files.writeString(Files.createTempFile(directory, "flags", ""), content);
  }
}
