package io.registrar.release.api;

import static org.assertj.core.api.Assertions.assertThat;

import io.registrar.Registrar;
import io.registrar.fixture.api.Listing;
import io.registrar.release.PromisedLines;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;

/** What was compiled against an earlier release, or was written against it, still fits. */
class PromisedClassesTest {
  @Test
  void nothingIsMissingOrChanged() throws IOException {
    Listing promised = new Listing(PromisedLines.read("api"));
    assertThat(promised.types()).contains(Registrar.class.getName());
    assertThat(promised.breaksIn(Registrar.class.getClassLoader())).isEmpty();
  }

  @Test
  void theListingIsSortedAndNamesNothingInternal() throws IOException {
    List<String> lines = PromisedLines.read("api");
    assertThat(lines).isSorted().noneMatch(line -> line.contains("io.registrar.internal."));
  }
}
