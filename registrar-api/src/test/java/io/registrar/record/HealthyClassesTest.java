package io.registrar.record;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.locks.ReentrantLock;
import org.junit.jupiter.api.Test;

/** Classes that lose nothing, although their fields suggest it. */
class HealthyClassesTest {
  public static final class Retry {
    private final int attempts;
    private final boolean exhausted;

    @JsonCreator
    Retry(@JsonProperty("attempts") int attempts) {
      this.attempts = attempts;
      this.exhausted = attempts >= 3;
    }

    public int getAttempts() {
      return attempts;
    }

    public boolean isExhausted() {
      return exhausted;
    }
  }

  public static final class Tagged {
    private final ReentrantLock lock = new ReentrantLock();
    private Set<String> tags = new LinkedHashSet<>();
    private Map<String, String> labels = new LinkedHashMap<>();

    void add(String tag) {
      lock.lock();
      try {
        tags.add(tag);
        labels.put(tag, tag);
      } finally {
        lock.unlock();
      }
    }

    public Set<String> getTags() {
      return Set.copyOf(tags);
    }

    public void setTags(Set<String> tags) {
      this.tags = tags;
    }

    public Map<String, String> getLabels() {
      return Map.copyOf(labels);
    }

    public void setLabels(Map<String, String> labels) {
      this.labels = labels;
    }
  }

  @Test
  void aFlagThatTheConstructorDerivesIsNeverStale() {
    RecordType<Retry> type = RecordType.json("retry", Retry.class, any -> "r");
    byte[] ofOlderLeader = "{\"attempts\":3,\"exhausted\":false}".getBytes(UTF_8);

    assertThat(type.codec().decode(ofOlderLeader).isExhausted()).isTrue();
    Records records = Records.EMPTY.with(type, new Retry(3)).with(type, new Retry(1));
    assertThat(records.get(type, "r").orElseThrow().isExhausted()).isFalse();
  }

  @Test
  void neitherALockNorAnOrderThatNoReaderSeesGetsAPutRefused() {
    RecordType<Tagged> type = RecordType.json("tagged", Tagged.class, any -> "t");
    Tagged tagged = new Tagged();
    List.of("b", "a").forEach(tagged::add);

    Tagged back = Records.EMPTY.with(type, tagged).get(type, "t").orElseThrow();
    assertThat(back.getTags()).containsExactlyInAnyOrder("a", "b");
    assertThat(back.getLabels()).containsOnlyKeys("a", "b");
  }
}
