package io.registrar.internal.base.disk;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SavedTextTest {
  private static final String TEXT = "port=1\r\nwork_dir=/b\u00fccher";

  @TempDir private Path directory;

  @ParameterizedTest
  @CsvSource({"UTF-8, false", "UTF-8, true", "UTF-16LE, true", "UTF-16BE, true"})
  void aTextIsReadWithoutItsMark(String charset, boolean marked) throws IOException {
    assertThat(SavedText.lines(saved(TEXT, charset, marked)))
        .containsExactly("port=1", "work_dir=/b\u00fccher");
    assertThat(SavedText.read(saved("", charset, marked))).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({
    "windows-1252, false",
    "UTF-16LE, false",
    "UTF-16BE, false",
    "UTF-32LE, true",
    "UTF-32BE, true"
  })
  void anotherEncodingIsRefused(String charset, boolean marked) throws IOException {
    assertRefused(saved(TEXT, charset, marked));
  }

  @ParameterizedTest
  @CsvSource({"UTF-16LE", "UTF-16BE"})
  void asciiWithoutItsMarkIsNotTakenForUtf8(String charset) throws IOException {
    assertRefused(saved("port=1", charset, false));
  }

  @Test
  void aTextThatEndsWithinACharacterIsRefused() throws IOException {
    assertRefused(Files.write(directory.resolve("text"), new byte[] {'a', '=', (byte) 0xc3}));
  }

  private static void assertRefused(Path file) {
    assertThatThrownBy(() -> SavedText.read(file))
        .isInstanceOf(IOException.class)
        .hasMessageContainingAll(file.toString(), "save it as UTF-8");
  }

  private Path saved(String text, String charset, boolean marked) throws IOException {
    return Files.write(
        directory.resolve("text"), ((marked ? "\uFEFF" : "") + text).getBytes(charset));
  }
}
