package io.registrar.admin.internal.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.registrar.admin.internal.AdminPort;
import io.registrar.admin.internal.access.AccessRules;
import io.registrar.admin.internal.access.Permission;
import io.registrar.admin.internal.route.Extension;
import io.registrar.fixture.https.HttpsStub;
import io.registrar.record.RecordType;
import io.registrar.spi.OptionSpelling;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.eclipse.jetty.server.HttpConfiguration;
import org.eclipse.jetty.server.Server;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What each mix of options leaves open. No port is opened, so a mistake exposes nothing. */
class EmbedderOptionsTest {
  private static final Map<String, String> FILES = new HashMap<>();

  @TempDir private static Path work;

  record Note(String id) {}

  @BeforeAll
  static void files() throws Exception {
    FILES.put("credentials", Files.createFile(work.resolve("credentials")).toString());
    try (HttpsStub stub = new HttpsStub(work, "DNS:any", "")) {
      FILES.put("tls_cert", stub.authority().toString());
      FILES.put("tls_ca", stub.authority().toString());
      FILES.put("tls_key", stub.key().toString());
    }
  }

  @ParameterizedTest
  @CsvSource({
    "port=0, false, false",
    "tls_cert tls_key, false, false",
    "credentials, true, true",
    "tls_cert tls_key tls_ca, true, true",
    "credentials READS=false, false, true",
    "credentials WRITES=false, true, false",
    "credentials READS=TRUE WRITES=True, true, true",
    "ip=192.0.2.1 credentials, true, true",
    "ip=192.0.2.1 READS=false WRITES=false, false, false",
    "credentials private_kinds=a READS=false, false, true"
  })
  void aWayToLogInIsDemandedUnlessItIsWaived(String given, boolean reads, boolean writes) {
    var enforced = read(given).access().enforced();

    assertThat(enforced.contains(Permission.READ)).isEqualTo(reads);
    assertThat(enforced.contains(Permission.CHANGE)).isEqualTo(writes);
    assertThat(enforced.contains(Permission.ADMINISTER)).isEqualTo(writes);
  }

  @ParameterizedTest
  @CsvSource({
    "ip=192.0.2.1, anybody who reaches",
    "ip=192.0.2.1 READS=false, anybody who reaches",
    "ip=192.0.2.1 WRITES=false, anybody who reaches",
    "ip=192.0.2.1 advertise_ip=127.0.0.1, anybody who reaches",
    "ip=192.0.2.1 tls_cert tls_key, anybody who reaches",
    "ip=192.0.2.1 local_administration=true, anybody who reaches",
    "tls_cert tls_key WRITES=true, nobody could log in",
    "tls_cert, must be given together",
    "tls_key, must be given together",
    "tls_ca, requires both",
    "credentials private_kinds=a WRITES=false, every caller is an administrator",
    "credentials private_kinds=A, not among this master's types",
    "credentials READS=yes, got 'yes'",
    "http_hosts=*, host names are needed",
    "http_hosts=*.example, host names are needed"
  })
  void whatProtectsLessThanItSeemsIsRefused(String given, String said) {
    assertThatIllegalArgumentException().isThrownBy(() -> read(given)).withMessageContaining(said);
  }

  @ParameterizedTest
  @CsvSource({
    "port=0, ACCEPTED",
    "tls_cert tls_key, REFUSED",
    "tls_cert tls_key tls_support_downgrade=true, ACCEPTED"
  })
  void tlsEndsPlainHttpUnlessADowngradeIsAllowed(String given, AccessRules.Plain plain) {
    assertThat(read(given).access().plain()).isEqualTo(plain);
  }

  @Test
  void listsHoldWhatWasGivenAndNothingElse() {
    assertThat(read("credentials private_kinds=a,b").privateKinds()).containsOnly("a", "b");
    assertThat(read("hostname=m").access().hosts()).isEmpty();
    assertThat(read("hostname=m http_hosts=,https://Ops:8443/x,b").access().hosts())
        .containsOnly("m", "ops", "b");
  }

  @Test
  void repairsAreAllowedByTheirOwnOptionAlone() {
    assertThat(read("allow_repairs=true").repairs()).isEqualTo(AdminSettings.Repairs.ALLOWED);
    assertThat(List.of(read("credentials local_administration=true"), AdminSettings.FOR_WARM_UP))
        .extracting(AdminSettings::repairs)
        .containsOnly(AdminSettings.Repairs.REFUSED);
  }

  @ParameterizedTest
  @CsvSource({
    "port=0, 127.0.0.1",
    "ip=127.0.0.2, 127.0.0.2",
    "tls_cert tls_key, 127.0.0.1",
    "advertise_ip=192.0.2.1, 127.0.0.1"
  })
  void thePortWouldListenAtItsOwnAddressAlone(String given, String host) {
    try (AdminPort port = new AdminPort(read(given))) {
      var connector = port.server(Extension.NONE).connector(new Server(), new HttpConfiguration());

      assertThat(connector.getHost()).isEqualTo(host);
    }
  }

  @Test
  void theWarmUpHasNoLoginsAndSoStaysOnThisMachine() {
    assertThat(AdminSettings.FOR_WARM_UP.listen().ip().isLoopbackAddress()).isTrue();
  }

  /** An option without a value gets its file. */
  private static AdminSettings read(String given) {
    Map<String, String> options = new HashMap<>();
    for (String option : given.split(" ")) {
      String[] parts = option.split("=");
      options.put(
          parts[0]
              .replace("READS", "authenticate_http_readonly")
              .replace("WRITES", "authenticate_http_readwrite"),
          parts.length == 2 ? parts[1] : FILES.get(option));
    }
    return EmbedderOptions.read(
        options, OptionSpelling.KEYS, List.of(type("a"), type("b"), type("c")));
  }

  private static RecordType<Note> type(String kind) {
    return RecordType.json(kind, Note.class, Note::id);
  }
}
