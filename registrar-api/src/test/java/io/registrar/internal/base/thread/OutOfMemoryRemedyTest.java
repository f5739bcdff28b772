package io.registrar.internal.base.thread;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class OutOfMemoryRemedyTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "Java heap space | -Xmx",
        "Cannot reserve 8388608 bytes of direct buffer memory (allocated: 4, limit: 9) | MaxDirect",
        "Metaspace | MaxMetaspaceSize",
        "unable to create native thread: possibly out of memory | no further thread"
      })
  void theRemedyNamesTheMemoryThatHasRunOut(String message, String remedy) {
    assertThat(OutOfMemory.describe(new OutOfMemoryError(message))).contains(message, remedy);
  }
}
