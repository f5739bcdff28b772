package io.registrar.admin.internal.http;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.HexFormat;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class PercentTextTest {
  @Test
  void anAddressInAHeaderIsAsciiAndMeansTheSame() {
    assertThat(PercentText.ofHeader("/agents/J\u00f6rg%20\u5cf6?id=a%2Fb"))
        .isEqualTo("/agents/J%C3%B6rg%20%E5%B3%B6?id=a%2Fb");
  }

  @Test
  void anyTextComesBackHoweverMuchOfItIsEncoded() {
    int[] letters = "a0 +&=;%/?#.\0\u00f6\u5cf6\ufffd\ud83d\ude00".codePoints().toArray();
    Random random = new Random(1);
    for (int i = 0; i < 2000; i++) {
      StringBuilder text = new StringBuilder();
      StringBuilder raw = new StringBuilder();
      for (int left = random.nextInt(6); left > 0; left--) {
        String letter = Character.toString(letters[random.nextInt(letters.length)]);
        text.append(letter);
        raw.append(
            letter.equals("%") || random.nextBoolean()
                ? HexFormat.of().withPrefix("%").formatHex(letter.getBytes(UTF_8))
                : letter);
      }
      assertThat(PercentText.ofPath(raw.toString())).as("%s", raw).isEqualTo(text.toString());
    }
  }

  @Test
  void aPlusIsASpaceInAQuery() {
    assertThat(PercentText.ofQuery("a+b%2Bc")).isEqualTo("a b+c");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"%", "a%2", "%zz", "%+1", "%u00f6", "%C3", "%C3x", "%ff", "%C0%80", "%ED%A0%80"})
  void brokenEncodingIsRefused(String raw) {
    assertThatThrownBy(() -> PercentText.ofQuery(raw))
        .isInstanceOf(RequestException.class)
        .hasMessageContainingAll(raw, "UTF-8", "%25");
    assertThatThrownBy(() -> PercentText.ofPath(raw)).isInstanceOf(RequestException.class);
  }
}
