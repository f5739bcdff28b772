package io.registrar.internal.elector.term;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.registrar.record.JsonCodec;
import io.registrar.spi.StorageOption;
import io.registrar.spi.UnavailableException;
import java.nio.channels.ClosedByInterruptException;
import java.util.Objects;
import org.junit.jupiter.api.Test;

/** A foreign exception that has no message is named by its class, and never as "null". */
class WordlessCauseTest {
  record Note(String id) {
    Note {
      Objects.requireNonNull(id);
    }
  }

  @Test
  void fromAStorageOrItsElection() {
    var wordless = new UnsupportedOperationException();
    assertThat(EndReason.notOpened(wordless).explanation())
        .endsWith("UnsupportedOperationException");
    assertThat(EndReason.notElected(wordless).explanation())
        .endsWith("UnsupportedOperationException");
  }

  @Test
  void fromAnEngineWhoseBackendPassesTheMessageOn() {
    var wordless = new ClosedByInterruptException();
    assertThat(new UnavailableException(wordless.getMessage(), wordless))
        .hasMessageContaining("ClosedByInterruptException");
  }

  @Test
  void fromARecordsConstructor() {
    assertThatThrownBy(() -> JsonCodec.of(Note.class).decode("{}".getBytes(UTF_8)))
        .hasMessageContaining("NullPointerException");
  }

  @Test
  void fromAnOptionsReader() {
    StorageOption<String> option =
        StorageOption.of(
            "colour",
            "NAME",
            "A colour.",
            text -> {
              throw new IllegalArgumentException();
            });
    assertThatThrownBy(() -> option.read("loud")).hasMessageContaining("IllegalArgumentException");
  }
}
