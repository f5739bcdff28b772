package io.registrar.login;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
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
}
