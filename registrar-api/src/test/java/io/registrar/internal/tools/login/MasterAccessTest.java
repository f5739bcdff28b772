package io.registrar.internal.tools.login;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import io.registrar.fixture.https.HttpsStub;
import java.net.URI;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class MasterAccessTest {
  @Test
  void theSecretStaysBelowTheGivenPath() throws Exception {
    MasterAccess access =
        MasterAccess.open(
            List.of(URI.create("http://proxy/a/")),
            MasterAccess.Files.NONE,
            Map.of(Login.VARIABLE, "me secret"));
    assertThat(List.of("/a", "/a/status", "/ab/status", "/a/../b", "/status"))
        .filteredOn(path -> access.authorization(URI.create("http://proxy" + path)).isPresent())
        .containsExactly("/a", "/a/status");
  }

  @Test
  void aMissingFileIsReportedAsMissing(@TempDir Path directory) {
    Path missing = directory.resolve("missing");

    for (MasterAccess.Files files :
        List.of(
            new MasterAccess.Files(missing, null, null, null),
            new MasterAccess.Files(null, missing, null, null),
            new MasterAccess.Files(null, null, missing, missing))) {
      assertThatIOException()
          .isThrownBy(() -> MasterAccess.open(List.of(), files, Map.of()))
          .withMessage("cannot read " + missing + ": no such file");
    }
  }

  @Test
  void theSecretGoesToAGivenAddressOrToOneThatTheAuthorityVouchesFor(@TempDir Path directory)
      throws Exception {
    List<String> given = List.of("http://plain:1", "https://secure:1");
    List<String> secure = List.of("https://other:1", "https://secure:10", "https://plain:1");
    List<String> plain =
        List.of("http://other:1", "http://plain:10", "http://secure:1", "http://plain:1@other");
    try (HttpsStub stub = new HttpsStub(directory, "DNS:any", "")) {
      for (Path authority : Arrays.asList(null, stub.authority())) {
        MasterAccess access =
            MasterAccess.open(
                given.stream().map(URI::create).toList(),
                new MasterAccess.Files(null, authority, null, null),
                Map.of(Login.VARIABLE, "me secret"));
        for (String address : Stream.of(given, secure, plain).flatMap(List::stream).toList()) {
          URI at = URI.create(address + "/status");
          assertThat(
                  List.of(
                      access.authorization(at).isPresent(),
                      access.authorization(at, "me").isPresent(),
                      !access.keepsBack(at)))
              .as("%s with the authority %s", at, authority)
              .containsOnly(
                  given.contains(address) || (authority != null && secure.contains(address)));
        }
      }
    }
  }

  @Test
  void halfAnIdentityIsRefused() {
    Path any = Path.of("any");
    for (MasterAccess.Files files :
        List.of(
            new MasterAccess.Files(null, null, any, null),
            new MasterAccess.Files(null, null, null, any))) {
      assertThatIOException()
          .isThrownBy(() -> MasterAccess.open(List.of(), files, Map.of()))
          .withMessageContaining("must be given together");
    }
  }
}
