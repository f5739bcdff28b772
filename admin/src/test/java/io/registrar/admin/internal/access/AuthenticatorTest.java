package io.registrar.admin.internal.access;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.registrar.admin.internal.config.EmbedderOptions;
import io.registrar.internal.tools.login.DrawnSecret;
import io.registrar.internal.tools.login.Role;
import io.registrar.spi.OptionSpelling;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.security.crypto.bcrypt.BCrypt;

/** Who a caller is taken for: each way to log in, alone and beside a certificate. */
class AuthenticatorTest {
  private static final String HERE = "192.0.2.1";
  private static final String PASSWORD = "pass:wörd";
  private static final String HASH = BCrypt.hashpw(PASSWORD, BCrypt.gensalt(4));

  @TempDir private Path work;
  private AccessRules rules;
  private Authenticator authenticator;

  @ParameterizedTest
  @EnumSource(Role.class)
  void aLineGivesItsRightsOnlyForItsOwnProof(Role role) throws IOException {
    String word = role.name().toLowerCase(Locale.ROOT);
    open(
        "secret " + word + " " + DrawnSecret.kept("drawn") + " for-others",
        "password " + word + " " + HASH,
        "certificate " + word + " certificate",
        "both " + word + " " + DrawnSecret.kept("other"),
        "both " + word + " certificate",
        "#former administrator " + DrawnSecret.kept("former"));
    var bySecret =
        new Authentication.Known(new Identity("secret", role, Identity.Speaks.FOR_OTHERS));
    Map<String, Authentication> certificates =
        Map.of(
            "", new Authentication.Nobody(),
            "certificate", known("certificate", role),
            "both", known("both", role),
            "Certificate", known("Certificate", Role.AGENT),
            "secret", known("secret", Role.AGENT),
            "password", known("password", Role.AGENT));
    Map<String, Authentication> right =
        Map.of(
            "Bearer drawn",
            bySecret,
            "bearer other",
            known("both", role),
            basic("secret:drawn"),
            bySecret,
            basic("password:" + PASSWORD),
            known("password", role));
    List<String> wrong =
        new ArrayList<>(List.of("Basic !", basic("secret"), "Digest drawn", "drawn"));
    for (String proof :
        List.of(
            "",
            "drawn",
            "DRAWN",
            "former",
            "certificate",
            PASSWORD,
            HASH,
            DrawnSecret.kept("drawn"))) {
      wrong.add("Bearer " + proof);
      for (String name : List.of("secret", "password", "certificate", "both")) {
        wrong.add(basic(name + ":" + proof));
      }
    }
    wrong.removeAll(right.keySet());

    certificates.forEach(
        (name, alone) -> {
          String address = "the address of " + name; // keeps each round below the throttle
          assertThat(show("", name, address)).as("CN=%s", name).isEqualTo(alone);
          right.forEach(
              (header, who) ->
                  assertThat(show(header, name, address))
                      .as("CN=%s, %s", name, header)
                      .isEqualTo(who));
          for (String header : wrong) {
            assertThat(show(header, name, address))
                .as("CN=%s, %s", name, header)
                .isInstanceOf(Authentication.Wrong.class);
          }
        });
  }

  @Test
  void withoutAFileACertificateIsAnAgentAndAHeaderNobody() {
    authenticator = new Authenticator(AccessRules.OPEN);
    assertThat(show("Bearer any", "root", HERE)).isEqualTo(known("root", Role.AGENT));
    assertThat(show("Bearer any", "", HERE)).isEqualTo(new Authentication.Nobody());
  }

  @Test
  void aWrongPasswordIsStillWrongTheSecondTime() throws IOException {
    open("alice reader " + HASH);
    assertThat(login("alice:guess")).isInstanceOf(Authentication.Wrong.class);
    assertThat(login("alice:guess"))
        .as("as an unknown name is")
        .isEqualTo(login("unknown:" + PASSWORD));
  }

  @Test
  void everyProofEndsWithItsLine() throws IOException {
    open("a operator " + HASH, "a operator certificate", "a operator " + DrawnSecret.kept("drawn"));
    assertThat(List.of(login("a:" + PASSWORD), show("Bearer drawn", "", HERE), show("", "a", HERE)))
        .containsOnly(known("a", Role.OPERATOR));

    Files.writeString(
        work.resolve("credentials"), "a operator " + BCrypt.hashpw("new", BCrypt.gensalt(4)));
    rules.readAgain();

    assertThat(login("a:" + PASSWORD)).isInstanceOf(Authentication.Wrong.class);
    assertThat(show("Bearer drawn", "", HERE)).isInstanceOf(Authentication.Wrong.class);
    assertThat(show("", "a", HERE)).isEqualTo(known("a", Role.AGENT));
  }

  @Test
  void guessesLockOutNeitherAnotherNameNorAnotherAddress() throws IOException {
    open("alice reader " + HASH, "bob reader " + HASH);
    assertThat(Stream.generate(() -> login("alice:guess")).limit(30))
        .hasAtLeastOneElementOfType(Authentication.TooManyTries.class);

    assertThat(login("bob:" + PASSWORD)).isEqualTo(known("bob", Role.READER));
    assertThat(show(basic("alice:" + PASSWORD), "", "192.0.2.2"))
        .isEqualTo(known("alice", Role.READER));
  }

  @Test
  @Tag("slow")
  void inventedNamesShareOneLimit() throws IOException {
    open("alice reader " + HASH, "bob reader certificate");
    assertThat(IntStream.range(0, 40).mapToObj(n -> login(n + ":guess")))
        .hasAtLeastOneElementOfType(Authentication.TooManyTries.class);
  }

  @Test
  void onlyAFewPasswordsAreCheckedAtOnce() throws Exception {
    open("alice reader " + BCrypt.hashpw(PASSWORD, BCrypt.gensalt(8)));
    Callable<Authentication> guess =
        () -> show(basic("alice:guess"), "", UUID.randomUUID().toString());
    ExecutorService callers = Executors.newCachedThreadPool();
    try {
      await()
          .atMost(Duration.ofMinutes(1))
          .untilAsserted(
              () ->
                  assertThat(callers.invokeAll(Collections.nCopies(12, guess)))
                      .extracting(answer -> answer.get())
                      .contains(new Authentication.TooManyTries(1)));
    } finally {
      callers.shutdown();
    }
    assertThat(login("alice:" + PASSWORD)).isEqualTo(known("alice", Role.READER));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "alice administrator certificate", "alice reader certificate for-others", "bob reader",
        "bob root certificate", "bob reader password", "bob reader sha256:00",
        "bob reader certificate for-itself", "bob reader certificate for-others never"
      })
  void aDoubtfulLineIsRefused(String line) {
    assertThatThrownBy(() -> open("alice reader certificate", line))
        .hasMessageContaining("line 2 of");
  }

  private void open(String... lines) throws IOException {
    Path file = Files.write(work.resolve("credentials"), List.of(lines));
    rules =
        EmbedderOptions.read(Map.of("credentials", file.toString()), OptionSpelling.KEYS, List.of())
            .access();
    authenticator = new Authenticator(rules);
  }

  private Authentication login(String nameAndProof) {
    return show(basic(nameAndProof), "", HERE);
  }

  private Authentication show(String header, String certificate, String address) {
    return authenticator.authenticate(
        new Authenticator.Shown(
            Optional.of(header).filter(it -> !it.isEmpty()),
            Optional.of(certificate).filter(it -> !it.isEmpty()),
            address));
  }

  private static Authentication known(String name, Role role) {
    return new Authentication.Known(new Identity(name, role, Identity.Speaks.FOR_ITSELF));
  }

  private static String basic(String nameAndProof) {
    return "Basic " + Base64.getEncoder().encodeToString(nameAndProof.getBytes(UTF_8));
  }
}
