package io.registrar.login;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class LoginTest {
  @Test
  void brokenPercentEncodingIsReportedWithItsLine() {
    assertThatThrownBy(
            () -> Login.read(Optional.empty(), Map.of(Login.VARIABLE, "# ops\n100% secret")))
        .isInstanceOf(IOException.class)
        .hasMessageContainingAll("line 2", "%25");
  }
}
