package io.registrar.release.api;

import static org.assertj.core.api.Assertions.assertThat;

import io.registrar.fixture.checkout.Checkout;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The other jars of the last release run beside today's {@code registrar-api}. */
class InternalLinksTest {
  @Test
  void allThatTheyLinkToStillExists() throws IOException {
    List<String> links =
        Files.readAllLines(Checkout.file("tests/releases/src/test/resources/internal-links.txt"));

    assertThat(links).isNotEmpty();
    assertThat(links.stream().filter(link -> !InternalLinks.resolves(link)))
        .as("what the last release's jars link to, and must stay until the next release is out")
        .isEmpty();
  }

  @Test
  void anotherNameOrDescriptorDoesNotResolve() {
    String causes = "io/registrar/internal/Causes";
    String descriptor = ":(Ljava/lang/Throwable;)Ljava/lang/String;";

    assertThat(InternalLinks.resolves(causes + ".message" + descriptor)).isTrue();
    assertThat(
            List.of(
                causes + "2",
                causes + ".text" + descriptor,
                causes + ".message:()V",
                causes + ".name" + descriptor))
        .noneMatch(InternalLinks::resolves);
  }
}
