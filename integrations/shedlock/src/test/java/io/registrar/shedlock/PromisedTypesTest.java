package io.registrar.shedlock;

import static org.assertj.core.api.Assertions.assertThat;

import io.registrar.fixture.api.IntegrationTypes;
import org.junit.jupiter.api.Test;

/** What was compiled against an earlier release, or was written against it, still fits. */
class PromisedTypesTest {
  @Test
  void nothingIsMissingOrChanged() throws Exception {
    assertThat(IntegrationTypes.breaksIn("shedlock", getClass().getClassLoader())).isEmpty();
  }
}
