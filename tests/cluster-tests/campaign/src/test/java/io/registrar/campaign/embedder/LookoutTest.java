package io.registrar.campaign.embedder;

import static org.assertj.core.api.Assertions.assertThat;

import io.registrar.fixture.checkout.Checkout;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

/** The lookout goes by words that the product does not promise. Without them it would be blind. */
class LookoutTest {
  private static final Path CANDIDACY =
      Checkout.file(
          "registrar-api/src/main/java/io/registrar/leader/internal/candidacy/Candidacy.java");
  private static final Path COMPACTOR =
      Checkout.file("backend-replicated-log/src/main/java/io/registrar/log/registry")
          .resolve("LogCompactor.java");

  @Test
  void anElectionIsLogged() {
    assertThat(CANDIDACY).content().contains("LOG.info(\"" + Lookout.ELECTED + "\"");
  }

  @Test
  void aSnapshotShowsInAStackAndInTheLog() {
    assertThat(COMPACTOR)
        .content()
        .contains(
            "\"" + Lookout.SNAPSHOT_THREAD + "\"",
            "void " + Lookout.SNAPSHOT_METHOD + "(",
            "LOG.info(\"" + Lookout.TRUNCATED + "\"");
  }
}
