package io.registrar.example.jobs;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.registrar.example.notes.ShortNotes;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;

/** Writes {@link ShortNotes}, and follows each until it is gone. */
final class NoteTracker {
  private record Written(String id, Instant at, String release) {}

  private final Set<Written> living = ConcurrentHashMap.newKeySet();
  private final Map<Written, String> inheritedBy = new ConcurrentHashMap<>();
  private final List<Duration> ages = new CopyOnWriteArrayList<>();
  private final RepeatingClient client;

  NoteTracker(RepeatingClient client) {
    this.client = client;
  }

  /** Writes one more, and fails if any is missing too soon. Returns the leader's release. */
  synchronized String writeAndCheck(int instance) throws IOException {
    String id = UUID.randomUUID().toString();
    JsonNode answer = client.json(instance, "PUT", "/notes/" + id);
    String leading = answer.get("release").asText();
    living.add(new Written(id, Instant.parse(answer.get("at").asText()), leading));

    JsonNode stored = client.json(instance, "GET", "/stored/note");
    Instant read = Instant.now(); // after the read, so slowness can only make a note seem older
    for (Written note : new ArrayList<>(living)) {
      if (!stored.has(note.id())) {
        Duration age = Duration.between(note.at(), read);
        assertThat(age)
            .as("the age of %s, which is gone under %s", note, leading)
            .isGreaterThanOrEqualTo(ShortNotes.RETENTION);
        ages.add(age);
        living.remove(note);
      } else if (!note.release().equals(leading)) {
        inheritedBy.put(note, leading);
      }
    }
    return leading;
  }

  /** How many of the other release's notes were still there when this release led. */
  int inheritedBy(String release) {
    return Collections.frequency(inheritedBy.values(), release);
  }

  boolean allAreOf(String release) {
    return living.stream().allMatch(note -> note.release().equals(release));
  }

  String summary() {
    return ages.size()
        + " notes expired, aged "
        + Collections.min(ages)
        + " to "
        + Collections.max(ages);
  }
}
