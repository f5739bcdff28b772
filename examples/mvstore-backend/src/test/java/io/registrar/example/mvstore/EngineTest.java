package io.registrar.example.mvstore;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.util.Comparator;
import java.util.stream.Collectors;
import jdk.jfr.Recording;
import jdk.jfr.consumer.RecordingFile;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class EngineTest {
  /** The kit kills processes, which loses nothing that was written but not synced. */
  @Test
  @Tag("slow")
  void aCommitIsSyncedAfterItIsWritten(@TempDir Path directory) throws Exception {
    Path events = directory.resolve("events.jfr");
    Engine engine = new Engine(directory.resolve("synced.mv"));
    try (Recording recording = new Recording()) {
      recording.enable("jdk.FileWrite").withoutThreshold();
      recording.enable("jdk.FileForce").withoutThreshold();
      recording.start();
      engine.records.put("key", new byte[1]);
      engine.commit();
      recording.dump(events);
    } finally {
      engine.close();
    }

    String steps =
        RecordingFile.readAllEvents(events).stream()
            .filter(event -> String.valueOf(event.getString("path")).endsWith("synced.mv"))
            .sorted(Comparator.comparing(event -> event.getStartTime()))
            .map(event -> event.getEventType().getName())
            .collect(Collectors.joining(" "));
    assertTrue(steps.endsWith("jdk.FileWrite jdk.FileForce"), steps);
  }
}
