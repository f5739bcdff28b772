package io.registrar.example.notes;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.toMap;

import io.registrar.Registrar;
import io.registrar.leader.LeaderElector;
import io.registrar.record.RecordType;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import net.javacrumbs.shedlock.spring.annotation.EnableSchedulerLock;
import net.javacrumbs.shedlock.spring.annotation.SchedulerLock;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.context.annotation.Bean;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PutMapping;
import org.springframework.web.bind.annotation.RestController;

/**
 * Adds records that soon expire, and a look at any kind, to the job service of either release. It
 * is named in {@code spring.main.sources}, and may use only what the last release has.
 */
@RestController
public class ShortNotes {
  public static final Duration RETENTION = Duration.ofSeconds(30);

  /** It names the release of the leader that wrote it. */
  record Note(String id, Instant at, String release) {}

  private static final RecordType<Note> TYPE =
      RecordType.json("note", Note.class, Note::id)
          .expiring(note -> Optional.of(note.at()), RETENTION);

  private final LeaderElector elector;
  private final String release;

  ShortNotes(LeaderElector elector, @Value("${notes.release}") String release) {
    this.elector = elector;
    this.release = release;
  }

  @Bean
  static RecordType<Note> notes() {
    return TYPE;
  }

  @PutMapping("/notes/{id}")
  Note write(@PathVariable("id") String id, Registrar registrar) throws Exception {
    return registrar
        .applyAndWait(
            edit -> {
              Note note = new Note(id, edit.now(), release);
              edit.put(TYPE, note);
              return note;
            })
        .result();
  }

  @GetMapping("/stored/{kind}")
  Map<String, String> stored(@PathVariable("kind") String kind) throws Exception {
    return elector
        .current(Duration.ofSeconds(15))
        .records()
        .stored(kind)
        .collect(toMap(it -> it.key().id(), it -> new String(it.value(), UTF_8)));
  }

  /** Leaves a lock that outlasts the test, in a release that has locks. */
  @ConditionalOnClass(name = "io.registrar.shedlock.RegistrarLockProvider")
  @EnableScheduling
  @EnableSchedulerLock(defaultLockAtMostFor = "2h")
  static class HourlyReport {
    @Scheduled(fixedDelay = 500)
    @SchedulerLock(name = "report", lockAtLeastFor = "1h")
    public void run() {}
  }
}
