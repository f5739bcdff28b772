package io.registrar.leveldb;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.registrar.spi.RecordKey;
import java.util.HexFormat;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class EntryKeyTest {
  @ParameterizedTest
  @ValueSource(strings = {"a", "é😀", "\uFFFD"})
  void readsTheKeyThatWasWritten(String id) {
    RecordKey key = new RecordKey("agent", id);
    assertThat(EntryEncoding.recordKey(EntryEncoding.key(key))).isEqualTo(key);
  }

  @ParameterizedTest
  @ValueSource(strings = {"ff", "c3", "c080", "eda080", "efbfbd80"})
  void refusesAnIdThatIsNotUtf8(String hex) {
    byte[] key = HexFormat.of().parseHex("6100" + hex);
    assertThatThrownBy(() -> EntryEncoding.recordKey(key)).hasMessage("a key that is not UTF-8");
  }
}
