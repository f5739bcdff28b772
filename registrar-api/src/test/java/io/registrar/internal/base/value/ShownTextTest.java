package io.registrar.internal.base.value;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ShownTextTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "zk://me:a/b@c d@host/a | zk://...@host/a",
        "me:secret@host:1 | ...@host:1",
        "jdbc:x://h/d?password=a@b&c | jdbc:x://h/d?password=...",
        "1@h:1,2@h:2 | 1@h:1,2@h:2",
        "/data/a:b@c | /data/a:b@c",
        "a\u00A0b c | a<U+00A0>b c"
      })
  void aValueLosesItsSecretsAndShowsWhatIsInvisible(String value, String shown) {
    assertThat(ShownText.of(value)).isEqualTo(shown);
  }

  @Test
  void aQuotedPartOfALoginIsHiddenToo() {
    assertThat(ShownText.in("got 'http://u:se' for 'h'", "http://u:SE,cret@h"))
        .isEqualTo("got 'http://...@h' for 'h'");
  }
}
