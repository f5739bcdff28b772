package io.registrar.internal.base.net;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Keys and chains as issuers hand them out. */
class PemTest {
  private static final String ISSUE =
      """
      ec='-newkey ec -pkeyopt ec_paramgen_curve:P-256'
      openssl req -x509 $ec -nodes -subj /CN=root -keyout root.key -out root.pem
      openssl req -x509 $ec -nodes -subj /CN=root -keyout spare.key -out spare.pem
      openssl req -new $ec -nodes -subj /CN=own -keyout ec.key -out ec.csr
      openssl req -new -newkey rsa:2048 -nodes -subj /CN=own -keyout rsa.key -out rsa.csr
      openssl req -new -newkey ed25519 -nodes -subj /CN=own -keyout ed.key -out ed.csr
      openssl x509 -req -in ed.csr -CA root.pem -CAkey root.key -out ed.pem
      for kind in ec rsa; do
        openssl x509 -req -in $kind.csr -CA root.pem -CAkey root.key -text -out $kind.pem
        openssl pkey -in $kind.key -traditional -out $kind.old
      done
      openssl ecparam -name prime256v1 -out parameters
      openssl pkey -in ec.key -aes256 -passout pass:secret -out locked.key
      openssl pkey -in ec.key -traditional -aes256 -passout pass:secret -out locked.old
      """;

  @TempDir private static Path directory;

  @BeforeAll
  static void issue() throws Exception {
    assertThat(
            new ProcessBuilder("sh", "-ec", ISSUE).directory(directory.toFile()).start().waitFor())
        .isZero();
  }

  @Test
  void theChainOfTheKeyIsFoundInAnyOrder() throws Exception {
    X509Certificate root = new PemReader(directory.resolve("root.pem")).certificates().get(0);
    for (String parts :
        List.of(
            "rsa.old rsa.pem root.pem",
            "ed.key ed.pem root.pem",
            "parameters ec.old ec.pem root.pem",
            "ec.pem ec.key spare.pem root.pem root.pem",
            "root.pem ec.pem rsa.pem rsa.key")) {
      StringBuilder text = new StringBuilder();
      for (String part : parts.split(" ")) {
        text.append(Files.readString(directory.resolve(part)));
      }
      Path both = Files.writeString(directory.resolve("both"), text);
      assertThat(Pem.identity(both, both).getCertificateChain("own"))
          .as(parts)
          .hasSize(2)
          .endsWith(root);
    }
  }

  @Test
  void aKeyThatCannotBeUsedIsExplained() {
    refused("locked.key", "is encrypted");
    refused("locked.old", "is encrypted");
    refused("rsa.old", "is not that of the certificate");
    refused("spare.key", "is not that of the certificate");
    refused("ec.pem", "holds no private key");
  }

  @Test
  void whatWasReadNeverPrintsItsKey() throws Exception {
    var read =
        TlsMaterial.read(
            directory.resolve("rsa.pem"), directory.resolve("rsa.key"), Optional.empty());

    assertThat(read).hasToString(read.describe());
  }

  private static void refused(String key, String why) {
    assertThatIOException()
        .isThrownBy(() -> Pem.identity(directory.resolve("ec.pem"), directory.resolve(key)))
        .withMessageContaining(key + " " + why);
  }
}
