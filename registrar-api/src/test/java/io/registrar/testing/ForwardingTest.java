package io.registrar.testing;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.reflect.Method;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The compiler does not notice a new default method that is not forwarded. */
class ForwardingTest {
  @ParameterizedTest
  @ValueSource(classes = {ForwardingStorage.class, ForwardingSession.class})
  void noDefaultMethodIsInherited(Class<?> forwarding) {
    assertThat(forwarding.getMethods()).noneMatch(Method::isDefault);
  }
}
