package io.registrar.shedlock;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import org.junit.jupiter.api.Test;

/** Stored bytes, which every later release must read and write alike. Never change them. */
class LockFormatTest {
  private static final String JSON = "{\"id\":\"report\",\"grant\":\"g\",\"millisLeft\":900}";
  private static final StoredLock LOCK = new StoredLock("report", "g", 900);

  @Test
  void theRecord() throws Exception {
    assertThat(StoredLock.TYPE.kind()).isEqualTo("registrar-lock");
    assertThat(new String(StoredLock.TYPE.codec().encode(LOCK, null), UTF_8)).isEqualTo(JSON);
    assertThat(StoredLock.TYPE.codec().decode(JSON.getBytes(UTF_8))).isEqualTo(LOCK);
  }

  @Test
  void aRestCountsOnlyForTheGrantThatItNames() {
    String resting =
        JSON.replace("}", ",\"rest\":{\"grant\":\"g\",\"until\":\"1970-01-01T00:00:01Z\"}}");
    StoredLock lock = LOCK.restingUntil(Instant.ofEpochSecond(1));
    assertThat(StoredLock.TYPE.codec().encode(lock, null)).asString(UTF_8).isEqualTo(resting);
    assertThat(lock.leftAt(Instant.ofEpochMilli(700))).hasMillis(300);
    assertThat(lock.leftAt(Instant.MIN)).hasMillis(900);

    String grantedAgainByAnOldRelease = resting.replaceFirst("\"g\"", "\"next\"");
    assertThat(
            StoredLock.TYPE
                .codec()
                .decode(grantedAgainByAnOldRelease.getBytes(UTF_8))
                .leftAt(Instant.MAX))
        .hasMillis(900);
  }

  /** Two releases that gave a name different ids would both grant its lock. */
  @Test
  void theIdOfAName() {
    assertThat(StoredLock.idOf("Größe / 1")).isEqualTo("Größe / 1");
    assertThat(StoredLock.idOf("x".repeat(128))).isEqualTo("x".repeat(128));
    assertThat(StoredLock.idOf("x".repeat(129))).startsWith("sha256:");
    // printf 'a\nb' | iconv -t UTF-16BE | sha256sum
    assertThat(StoredLock.idOf("a\nb"))
        .isEqualTo("sha256:0eaf3f50c017687be1050adf7dd04f488893a93cb0a9a779e30c9c582c295fd7");
  }
}
