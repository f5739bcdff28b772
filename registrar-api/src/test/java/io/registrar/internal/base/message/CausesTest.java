package io.registrar.internal.base.message;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.EOFException;
import java.io.IOException;
import java.net.UnknownHostException;
import java.nio.file.AccessDeniedException;
import org.junit.jupiter.api.Test;

class CausesTest {
  @Test
  void theRootCauseIsNamedOnce() {
    var unknown = new UnknownHostException("db.example");
    assertThat(Causes.describe(new IOException("db.example: it failed", new IOException(unknown))))
        .isEqualTo("db.example: it failed [UnknownHostException: db.example]");
    assertThat(Causes.describe(unknown)).isEqualTo("UnknownHostException: db.example");
    assertThat(Causes.describe(new IOException("it failed: full", new IOException("full"))))
        .isEqualTo("it failed: full");
    assertThat(Causes.describe(new EOFException())).isEqualTo("EOFException");
  }

  @Test
  void aDeniedAccessIsNamed() {
    assertThat(Causes.message(new AccessDeniedException("/log/lock")))
        .isEqualTo("/log/lock: access denied");
  }

  @Test
  void aCircleOfCausesEnds() {
    Exception first = new Exception("first");
    first.initCause(new Exception("second", first));
    assertThat(Causes.of(first)).hasSize(20);
  }

  @Test
  void aMissingMessageGivesWayToTheClassAndTheRootCause() {
    assertThat(Causes.message(new IOException("full", new EOFException()))).isEqualTo("full");
    assertThat(Causes.message(new IOException(null, new EOFException("cut"))))
        .isEqualTo("IOException [EOFException: cut]");
  }
}
