package io.registrar.leveldb;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class EngineChoiceTest {
  @Test
  void javaEngineIsChosenWhereTheNativeOneCannotSync() {
    assertThat(EngineChoice.AUTO.on("Mac OS X")).isEqualTo(EngineChoice.JAVA);
    assertThat(EngineChoice.AUTO.on("Linux")).isEqualTo(EngineChoice.AUTO);
  }

  @Test
  void explicitlyNamedEngineIsUsed() {
    assertThat(EngineChoice.NATIVE.on("Mac OS X")).isEqualTo(EngineChoice.NATIVE);
  }
}
