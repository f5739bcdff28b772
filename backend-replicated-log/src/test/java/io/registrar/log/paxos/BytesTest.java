package io.registrar.log.paxos;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.Arrays;
import java.util.Random;
import org.junit.jupiter.api.Test;

class BytesTest {
  @Test
  void aSliceIsLikeACopyOfItsRange() {
    byte[] all = new byte[40];
    new Random(3).nextBytes(all);
    Bytes outer = Bytes.of(all).slice(2, 36);
    for (int length = 1; length <= 30; length++) {
      Bytes slice = outer.slice(3, length);
      byte[] expected = Arrays.copyOfRange(all, 5, 5 + length);
      Bytes copy = Bytes.of(expected);
      byte[] target = new byte[length];
      slice.copyTo(target, 0);
      assertThat(slice).isEqualTo(copy).hasSameHashCodeAs(copy).hasToString(copy.toString());
      assertThat(slice.toArray()).isEqualTo(expected).isEqualTo(target);
      assertThat(slice.at(0)).isEqualTo(expected[0]);
      assertThatThrownBy(() -> slice.at(slice.size()))
          .isInstanceOf(IndexOutOfBoundsException.class);
    }
  }

  @Test
  void aNumberIsReadWithinTheSlice() {
    Bytes slice = Bytes.of(new byte[] {9, -1, 2, -3, 4, 9}).slice(1, 4);
    assertThat(slice.intAt(0)).isEqualTo(0xff02fd04);
    assertThatThrownBy(() -> slice.intAt(1)).isInstanceOf(IndexOutOfBoundsException.class);
  }
}
