package io.registrar.cli.member;

import static org.assertj.core.api.Assertions.assertThat;

import io.registrar.cli.ExitStatus;
import io.registrar.cli.SingleVerb;
import io.registrar.fixture.https.HttpsStub;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("slow")
class MasterTrustTest {
  private static final String BODY = "{\"members\":[]}";

  @TempDir private Path directory;

  @ParameterizedTest
  @CsvSource({
    "IP:127.0.0.1, own, true",
    "IP:127.0.0.1, other, false",
    "IP:127.0.0.1, none, false",
    "DNS:elsewhere.invalid, own, false"
  })
  void theSecretGoesOnlyToAMasterThatTheAuthorityVouchesFor(
      String name, String authority, boolean trusted) throws Exception {
    try (HttpsStub master = new HttpsStub(directory, name, BODY);
        HttpsStub other = new HttpsStub(directory, name, BODY)) {
      Path file = Map.of("own", master.authority(), "other", other.authority()).get(authority);
      Path credential = Files.writeString(directory.resolve("credential"), "alice secret");
      List<String> arguments =
          new ArrayList<>(
              List.of("list", "--master=" + master.address(), "--credential=" + credential));
      if (file != null) {
        arguments.add("--tls_ca=" + file);
      }
      StringWriter said = new StringWriter();

      int status =
          SingleVerb.of(new MemberVerb(), said, said).execute(arguments.toArray(String[]::new));

      assertThat(status)
          .as("%s", said)
          .isEqualTo((trusted ? ExitStatus.OK : ExitStatus.CANNOT_RUN).status());
      assertThat(master.logins()).hasSize(trusted ? 1 : 0);
    }
  }
}
