package io.registrar.admin.internal.access;

import static org.assertj.core.api.Assertions.assertThat;

import io.registrar.admin.internal.config.AccessFlags;
import io.registrar.internal.base.option.OptionTexts;
import io.registrar.internal.tools.login.Role;
import io.registrar.spi.OptionSpelling;
import io.registrar.spi.StorageOption;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Each permission, for every caller, under every combination of the flags that demand a login. */
class AuthorizerTest {
  private static final String LOCAL = "local_administration";
  private static final List<String> FLAGS =
      List.of(
          "authenticate_agents",
          "authenticate_http_readonly",
          "authenticate_http_readwrite",
          LOCAL);
  private static final Map<String, Authentication> CALLERS =
      Map.of(
          "nobody", new Authentication.Nobody(),
          "wrong", new Authentication.Wrong("wrong"),
          "throttled", new Authentication.TooManyTries(1),
          "itself", known("a1", Role.AGENT),
          "another case", known("A1", Role.AGENT),
          "a prefix", known("a", Role.AGENT),
          "a longer name", known("a10", Role.AGENT),
          // The agent's name must give the other roles nothing.
          "reader", known("a1", Role.READER),
          "operator", known("a1", Role.OPERATOR),
          "administrator", known("a1", Role.ADMINISTRATOR));

  private record Flags(Map<String, String> texts, OptionSpelling spelling) implements OptionTexts {
    @Override
    public <T> Optional<T> find(StorageOption<T> option) {
      return Optional.ofNullable(texts.get(option.name())).map(option::read);
    }
  }

  @ParameterizedTest
  @CsvSource({
    "NONE, '', ''",
    "READ, authenticate_http_readonly, reader operator administrator",
    "READ_AGENT, authenticate_http_readonly, itself reader operator administrator",
    "REGISTER, authenticate_agents, itself operator administrator",
    "CHANGE_AGENT, authenticate_agents authenticate_http_readwrite, itself operator administrator",
    "CHANGE, authenticate_http_readwrite, operator administrator",
    "ADMINISTER, authenticate_http_readwrite local_administration, administrator"
  })
  void eachFlagAloneKeepsOutAllButTheEntitled(
      Permission permission, String guards, String entitled, @TempDir Path work)
      throws IOException {
    Path file = Files.createFile(work.resolve("credentials"));
    for (int bits = 0; bits < 1 << FLAGS.size(); bits++) {
      List<String> on = BitSet.valueOf(new long[] {bits}).stream().mapToObj(FLAGS::get).toList();
      Map<String, String> texts = new HashMap<>(Map.of("credentials", file.toString()));
      on.forEach(flag -> texts.put(flag, "true"));
      var authorizer = new Authorizer(AccessFlags.read(new Flags(texts, OptionSpelling.KEYS)));
      for (Authorizer.From from : Authorizer.From.values()) {
        boolean guarded =
            on.stream()
                .filter(flag -> !flag.equals(LOCAL) || from == Authorizer.From.ELSEWHERE)
                .anyMatch(guards::contains);
        assertThat(CALLERS.keySet())
            .filteredOn(
                name ->
                    authorizer.decide(permission, CALLERS.get(name), () -> "a1", () -> from)
                        instanceof Authorizer.Decision.Allowed)
            .as("with %s, from %s", on, from)
            .hasSameElementsAs(guarded ? List.of(entitled.split(" ")) : CALLERS.keySet());
      }
    }
  }

  private static Authentication known(String name, Role role) {
    return new Authentication.Known(new Identity(name, role, Identity.Speaks.FOR_OTHERS));
  }
}
