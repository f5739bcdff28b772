package io.registrar.spi.support;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.registrar.spi.Candidate;
import io.registrar.spi.DamagedException;
import io.registrar.spi.IncompatibleException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.Optional;
import java.util.Random;
import java.util.UUID;
import java.util.zip.CRC32C;
import org.junit.jupiter.api.Test;

class CellNoteCodecTest {
  private static final String START = "5247454c01" + "0000000000000001" + "0000000000000002";
  private static final String HELD =
      START + "000000000000000300002710" + "0002c3a90003683a31fa1223bf";
  private static final String VACANT = START + "00000000000000030000271027a2520b";

  private static CellNote note(Optional<Candidate> holder) {
    return new CellNote(new UUID(1, 2), 3, Duration.ofSeconds(10), holder);
  }

  @Test
  void theBytesOfFormatOneNeverChange() throws Exception {
    mustBe(HELD, note(Optional.of(new Candidate("é", "h:1"))));
    mustBe(VACANT, note(Optional.empty()));
  }

  private static void mustBe(String hex, CellNote note) throws Exception {
    assertThat(HexFormat.of().formatHex(CellNoteCodec.encode(note))).isEqualTo(hex);
    assertThat(CellNoteCodec.decode(HexFormat.of().parseHex(hex), "here")).isEqualTo(note);
  }

  @Test
  void theLargestCandidateFitsAndComesBack() throws Exception {
    CellNote note = note(Optional.of(new Candidate("\ud800".repeat(256), "€".repeat(1024))));
    byte[] bytes = CellNoteCodec.encode(note);
    assertThat(bytes.length).isLessThanOrEqualTo(4096);
    assertThat(CellNoteCodec.decode(bytes, "here")).isEqualTo(note);
  }

  @Test
  void aLaterFormatIsNoDamage() {
    byte[] bytes = HexFormat.of().parseHex(HELD);
    bytes[4] = 2;
    assertThatThrownBy(() -> CellNoteCodec.decode(sealed(bytes), "here"))
        .isInstanceOf(IncompatibleException.class)
        .hasMessageContaining("at here has format 2");
  }

  @Test
  void changedBytesAreDamageAndNeverAnUncheckedException() {
    byte[] good = HexFormat.of().parseHex(HELD);
    for (int seed = 0; seed < 5_000; seed++) {
      Random random = new Random(seed);
      byte[] bytes = Arrays.copyOf(good, random.nextInt(3) > 0 ? good.length : random.nextInt(60));
      if (bytes.length > 0) {
        bytes[random.nextInt(bytes.length)] ^= (byte) (1 + random.nextInt(255));
      }
      assertThat(outcome(bytes)).as("seed %d", seed).isEqualTo(DamagedException.class);
      // With a good checksum, the change reaches the parser.
      assertThat(outcome(sealed(bytes)))
          .as("seed %d", seed)
          .isIn(CellNote.class, DamagedException.class, IncompatibleException.class);
    }
  }

  private static Class<?> outcome(byte[] bytes) {
    try {
      return CellNoteCodec.decode(bytes, "here").getClass();
    } catch (DamagedException | IncompatibleException | RuntimeException e) {
      return e.getClass();
    }
  }

  private static byte[] sealed(byte[] bytes) {
    if (bytes.length >= 4) {
      CRC32C crc = new CRC32C();
      crc.update(bytes, 0, bytes.length - 4);
      ByteBuffer.wrap(bytes).putInt(bytes.length - 4, (int) crc.getValue());
    }
    return bytes;
  }
}
