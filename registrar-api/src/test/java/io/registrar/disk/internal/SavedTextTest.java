package io.registrar.disk.internal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SavedTextTest {
  @TempDir private Path directory;

  @ParameterizedTest
  @CsvSource({"UTF-8", "UTF-16LE", "UTF-16BE"})
  void aTextIsReadHoweverItWasSaved(String charset) throws IOException {
    for (String mark : new String[] {"", "\uFEFF"}) {
      Path file = directory.resolve("text");
      Files.write(file, (mark + "work_dir=/b\u00fccher\r\nport=1").getBytes(charset));
      assertThat(SavedText.lines(file)).containsExactly("work_dir=/b\u00fccher", "port=1");
    }
    Path empty = Files.createFile(directory.resolve("empty"));
    assertThat(SavedText.read(empty)).isEmpty();
  }

  @Test
  void anotherEncodingIsRefusedWithItsLine() throws IOException {
    Path file = directory.resolve("text");
    Files.write(file, "a=1\nb=\u00fc\n".getBytes(StandardCharsets.ISO_8859_1));
    assertThatThrownBy(() -> SavedText.read(file))
        .isInstanceOf(IOException.class)
        .hasMessageContaining("line 2 of " + file)
        .hasMessageContaining("as UTF-8");
    Files.write(file, new byte[] {'a', '=', (byte) 0xc3});
    assertThatThrownBy(() -> SavedText.read(file)).hasMessageContaining("line 1");
  }
}
