package io.registrar.zookeeper.internal.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.registrar.spi.DamagedException;
import java.nio.charset.StandardCharsets;
import java.util.Locale;
import org.junit.jupiter.api.Test;

class FenceNodeTest {
  private static final FenceNode FENCE = new FenceNode(170, 0x5d0eL, "http://10.0.0.1:5050");

  @Test
  void isWrittenInTheSameDigitsUnderEveryLanguage() throws DamagedException {
    Locale before = Locale.getDefault();
    try {
      Locale.setDefault(Locale.forLanguageTag("ar-EG"));
      byte[] written = FENCE.encode();

      assertThat(new String(written, StandardCharsets.UTF_8)).contains(" epoch=170 session=0");
      assertThat(FenceNode.decode("/fence", written)).isEqualTo(FENCE);
    } finally {
      Locale.setDefault(before);
    }
  }

  @Test
  void isReadInOtherDigitsAsVersion01WroteThem() throws DamagedException {
    String line = "epoch=۱۷۰ session=0000000000005d0e owner=http://10.0.0.1:5050\n";

    assertThat(FenceNode.decode("/fence", NodeChecksum.sealed(line, new byte[0]))).isEqualTo(FENCE);
  }
}
