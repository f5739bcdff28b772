package io.registrar.spring.applications;

import io.registrar.Refusal;
import io.registrar.Registrar;
import io.registrar.leader.LeaderElector;
import io.registrar.record.RecordType;
import java.time.Duration;
import org.springframework.context.annotation.Bean;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RestController;

/** A controller that takes all that the starter offers to one. */
@RestController
class Notes {
  record Note(String id) {}

  static final RecordType<Note> TYPE = RecordType.json("note", Note.class, Note::id);

  private final LeaderElector elector;

  Notes(LeaderElector elector) {
    this.elector = elector;
  }

  @Bean
  static RecordType<Note> noteType() {
    return TYPE;
  }

  @PostMapping("/note")
  void write(Registrar registrar) throws Exception {
    registrar
        .applyAndWait(
            edit -> {
              edit.put(TYPE, new Note("first"));
              return "written";
            })
        .result();
  }

  @GetMapping("/note")
  String read() throws Exception {
    return elector.current(Duration.ofSeconds(15)).get(TYPE, "first").orElseThrow().id();
  }

  @PostMapping("/refused")
  void refuse() throws Refusal {
    throw new Refusal(Refusal.Cause.CONFLICT, "no");
  }
}
