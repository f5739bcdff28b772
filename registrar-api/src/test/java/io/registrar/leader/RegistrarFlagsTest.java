package io.registrar.leader;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.registrar.RegistrarOptions;
import io.registrar.internal.elector.settings.ElectorOptions;
import io.registrar.internal.elector.view.ElectorView;
import io.registrar.spi.RecordKey;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class RegistrarFlagsTest {
  private static final Duration LONG = Duration.ofMinutes(1);

  @TempDir private Path work;

  private static RegistrarFlags read(String line) {
    return RegistrarFlags.read(List.of(line.split(" ")), Map.of(), "port", "verbose");
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void whatIsGivenWinsOverTheProgram(boolean asFlags) throws Exception {
    Map<String, String> given = new HashMap<>();
    for (String option :
        List.of(
            "registry-name=given",
            "registry_fetch_timeout=2mins",
            "registry_store_timeout=3mins",
            "registry_operation_limit=4mins",
            "registry_queue_capacity=5",
            "registry_set_aside=a/b",
            "audit_retention=6days",
            "standby_copy_age=7secs",
            "after_lost_lead=exit",
            "crash_detection=127.0.0.1:0",
            "never_lead=false")) {
      given.put(option.split("=", 2)[0], option.split("=", 2)[1]);
    }
    assertThat(given).hasSameSizeAs(ElectorOptions.ALL);
    String line = given.entrySet().stream().map(it -> " --" + it).collect(Collectors.joining());
    ElectorBuilder builder =
        asFlags
            ? read("--registry=in_memory" + line).elector()
            : LeaderElector.on("in_memory", work, given);

    try (LeaderElector elector =
        builder.name("own").neverLead().options(it -> it.queueCapacity(1)).start()) {
      elector.awaitLead(LONG);
      RegistrarOptions options = ElectorView.of(elector).placement().options();
      assertThat(ElectorView.of(elector).placement().name().text()).isEqualTo("given");
      assertThat(
              List.of(
                  options.fetchTimeout(),
                  options.storeTimeout(),
                  options.operationLimit().orElseThrow(),
                  options.decisionsKept()))
          .containsExactly(
              Duration.ofMinutes(2),
              Duration.ofMinutes(3),
              Duration.ofMinutes(4),
              Duration.ofDays(6));
      assertThat(options.queueCapacity()).isEqualTo(5);
      assertThat(options.setAside()).containsExactly(new RecordKey("a", "b"));
    }
  }

  @Test
  void whatIsNotGivenStaysAsTheProgramHasSetIt() {
    try (LeaderElector elector =
        read("--registry=in_memory")
            .elector()
            .name("own")
            .options(it -> it.queueCapacity(1))
            .start()) {
      assertThat(ElectorView.of(elector).placement().name().text()).isEqualTo("own");
      assertThat(ElectorView.of(elector).placement().options().queueCapacity()).isOne();
    }
  }

  @Test
  void theExitStatusSaysWhetherTheEndWasAskedFor() {
    assertThat(read("--registry=in_memory --never_lead").elector().start().awaitExit()).isOne();
    LeaderElector closed = read("--registry=in_memory").elector().start();
    closed.close();
    assertThat(closed.awaitExit()).isZero();
  }

  @ParameterizedTest
  @ValueSource(strings = {"UTF-8", "UTF-16LE", "UTF-16BE"})
  void theLineComesBeforeTheVariablesAndThoseBeforeTheFile(String charset) throws Exception {
    Path file =
        Files.writeString(
            work.resolve("my flags"),
            "\uFEFF# ours\r\n--registry = \"in_memory\"\r\nport=1\r\nverbose=no\r\n",
            Charset.forName(charset));
    Map<String, String> variables =
        Map.of(
            "REGISTRAR_FLAGS_FILE",
            file.toString(),
            "REGISTRAR_PORT",
            "2",
            "REGISTRAR_VERBOSE",
            "no",
            "REGISTRAR_WORK_DIR",
            "");

    RegistrarFlags flags = RegistrarFlags.read(List.of("--verbose"), variables, "port", "verbose");

    assertThat(flags.get("verbose", Boolean::parseBoolean)).isTrue();
    assertThat(flags.get("port")).isEqualTo("2");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "--port=1 | --registry=NAME is needed; there are: ",
        "--registry=etcd | there are: ",
        "--registry= | --registry needs a value",
        "--regsitry=in_memory | did you mean --registry?",
        "--store_timeout=1s | did you mean --registry_store_timeout?",
        "--prot 1 | did you mean --port?",
        "--xyzzy | unknown flag '--xyzzy'; --help",
        "--port=1 --port=2 | only once",
        "--work_dir --port=1 | --work_dir needs a value",
        "--never-lead=yes | --never_lead: one of true"
      })
  void aWrongFlagGetsOneLine(String line, String words) {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> read(line))
        .withMessageContaining(words)
        .withMessageNotContaining("\n");
  }

  @ParameterizedTest
  @CsvSource({
    "REGISTRAR_REGISTRY, IN_MEMORY, did you mean in_memory?",
    "REGISTRAR_REGISTRY, 'in_memory\r', in_memory<U+000D>",
    "REGISTRAR_REGISTRY_NAME, 'orders\r', orders<U+000D>",
    "REGISTRAR_AFTER_LOST_LEAD, 'ex\rit', ex<U+000D>it"
  })
  void aWrongVariableIsNamedWithItsOddCharacters(String variable, String value, String words) {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> RegistrarFlags.read(List.of(), Map.of(variable, value)))
        .withMessageContainingAll(words, "(given by the environment's " + variable + ")")
        .withMessageNotContainingAny("\r", "\n", "one jar");
  }

  @Test
  void aProgramsOwnFlagKeepsItsVariable() {
    Map<String, String> variables = Map.of("REGISTRAR_CREDENTIALS", "file");
    RegistrarFlags flags =
        RegistrarFlags.read(List.of("--registry=in_memory"), variables, "credentials");
    assertThat(flags.get("credentials")).isEqualTo("file");
    assertThat(flags.admin()).isEmpty();
  }

  @Test
  void findTakesAFlagWithoutAValueForTrue() {
    assertThat(read("--registry=in_memory --verbose").find("verbose", it -> it)).contains("true");
  }
}
